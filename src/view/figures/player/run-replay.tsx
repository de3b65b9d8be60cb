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
  /** What is scrolled to the top of the window when the run begins. */
  readonly top: RefObject<HTMLElement | null>;
  /** Shown after the learner has seen the end of the run. */
  readonly outcome: ComponentChildren;
}

/** A run whose question was answered elsewhere on the screen: it scrolls into view and plays as soon as it appears. */
export function RunReplay({ run, title, top, outcome }: RunReplayProps) {
  const titleId = useId();
  const player = useRunPlayer(run.events.length, 0);
  const end = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => player.play(), []);
  // Wait until everything below the diagram has been drawn, because the page is too short to scroll this far before
  // that.
  useEffect(() => {
    if (player.isMoved) bringIntoView(top.current, 'start');
  }, [player.isMoved]);
  useEffect(() => {
    if (!player.hasEnded) return;
    bringIntoView(end.current, 'nearest');
    announce(`${markupToPlainText(run.events.at(-1)?.text ?? '')} ${end.current?.textContent}`);
  }, [player.hasEnded]);
  return (
    <figure class={styles.figure} aria-labelledby={titleId}>
      <figcaption id={titleId} class={styles.title}>
        {title}
      </figcaption>
      <RunView run={run} title={title} player={player} isPlayable callerAnnouncesEnd />
      {player.hasEnded && (
        <div class={styles.outcome} ref={end}>
          {outcome}
        </div>
      )}
    </figure>
  );
}
