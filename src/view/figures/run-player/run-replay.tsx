import type { ComponentChildren, RefObject } from 'preact';
import { useEffect, useId, useLayoutEffect, useRef } from 'preact/hooks';
import type { Run } from '#content/figures/figure.ts';
import { bringIntoView } from '#view/ui/layout/bring-into-view.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { markupToPlainText } from '#content/text/markup.ts';
import { RunView } from './run-view.tsx';
import styles from './run-replay.module.css';
import { useRunPlayer } from './use-run-player.ts';

export interface RunReplayProps {
  readonly run: Run;
  readonly title: string;
  /** The element to scroll to the top of the viewport when the run starts. */
  readonly scrollTargetRef: RefObject<HTMLElement | null>;
  /** Shown after the learner has seen the end of the run. */
  readonly outcome: ComponentChildren;
}

/**
 * Replays a run after its question has been answered elsewhere on the screen. It scrolls into view and plays on mount.
 */
export function RunReplay({ run, title, scrollTargetRef, outcome }: RunReplayProps) {
  const titleId = useId();
  const player = useRunPlayer(run.events.length, 0);
  const outcomeRef = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => player.play(), []);
  // Wait until everything below the diagram has rendered, because until then the page is too short to scroll this far.
  useEffect(() => {
    if (player.hasInteracted) bringIntoView(scrollTargetRef.current, 'start');
  }, [player.hasInteracted]);
  useEffect(() => {
    if (!player.hasEnded) return;
    bringIntoView(outcomeRef.current, 'nearest');
    announce(`${markupToPlainText(run.events.at(-1)?.text ?? '')} ${outcomeRef.current?.textContent}`);
  }, [player.hasEnded]);
  return (
    <figure class={styles.figure} aria-labelledby={titleId}>
      <figcaption id={titleId} class={styles.title}>
        {title}
      </figcaption>
      <RunView run={run} title={title} player={player} isPlayable callerAnnouncesEnd />
      {player.hasEnded && (
        <div class={styles.outcome} ref={outcomeRef}>
          {outcome}
        </div>
      )}
    </figure>
  );
}
