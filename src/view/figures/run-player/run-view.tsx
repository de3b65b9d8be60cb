import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Run } from '#content/figures/figure.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { DiagramWithText } from './diagram-with-text.tsx';
import { buildRunLabLink } from './lab-link.ts';
import { PlayerButtons } from './player-buttons.tsx';
import { Prose } from '../prose.tsx';
import styles from './run-view.module.css';
import type { RunPlayer } from './use-run-player.ts';

interface RunViewProps {
  readonly run: Run;
  readonly title: string;
  readonly player: RunPlayer;
  /** False until the learner has made a prediction, because the run can't be played before that. */
  readonly isPlayable: boolean;
  /**
   * Whether the caller announces the last step, along with whatever follows it, the first time the run ends. The view
   * then stays silent, because parent and child effects run in no fixed order and the later announcement wins.
   */
  readonly callerAnnouncesEnd?: boolean;
}

/** Shows a run: the diagram, its controls, and the same steps as text. */
export function RunView({ run, title, player, isPlayable, callerAnnouncesEnd = false }: RunViewProps) {
  const [chosenIndex, setChosenIndex] = useState<number | null>(null);
  const { until } = player;
  // A tapped event stays highlighted until playback moves to another step.
  useLayoutEffect(() => setChosenIndex(null), [until]);
  const latestIndex = isPlayable && until > 0 ? until - 1 : null;
  const currentIndex = chosenIndex ?? latestIndex;
  useStepAnnouncement(run, latestIndex, player, callerAnnouncesEnd);
  const currentEvent = currentIndex === null ? undefined : run.events[currentIndex];
  return (
    <div class={styles.view} data-playable={isPlayable} data-ended={player.hasEnded}>
      <DiagramWithText
        {...{ run, title, until }}
        isAwaitingPrediction={!isPlayable}
        selected={currentIndex}
        onSelect={setChosenIndex}
        caption={currentEvent && <Prose as="p" class={styles.says} text={currentEvent.text} />}
      >
        {(textToggleProps) => (
          <>
            {isPlayable && <PlaybackControls player={player} eventCount={run.events.length} />}
            {until > 0 && (
              <div class="buttons">
                <Button {...textToggleProps} />
                {isPlayable && run.simulation && (
                  <Button href={buildRunLabLink(run, run.simulation, until)}>Take over from here</Button>
                )}
              </div>
            )}
          </>
        )}
      </DiagramWithText>
    </div>
  );
}

/** Announces a step to screen readers when the learner moves to it, but not when the page opens. */
function useStepAnnouncement(
  { events }: Run,
  latestIndex: number | null,
  player: RunPlayer,
  callerAnnouncesEnd: boolean,
): void {
  const { hasInteracted, hasEnded } = player;
  const previous = useRef({ latest: latestIndex, hasEnded });
  useEffect(() => {
    const isNewStep = previous.current.latest !== latestIndex;
    const isFirstEnd = hasEnded && !previous.current.hasEnded;
    previous.current = { latest: latestIndex, hasEnded };
    if (isFirstEnd && callerAnnouncesEnd) return;
    const event = latestIndex === null ? undefined : events[latestIndex];
    if (isNewStep && hasInteracted && event) announce(markupToPlainText(event.text));
  }, [latestIndex, hasInteracted]);
}

interface PlaybackControlsProps {
  readonly player: RunPlayer;
  readonly eventCount: number;
}

function PlaybackControls({ player, eventCount }: PlaybackControlsProps) {
  return (
    <div class={styles.controls}>
      <input
        class={styles.scrub}
        type="range"
        min={0}
        max={eventCount}
        step={1}
        value={player.until}
        aria-label="Step"
        aria-valuetext={`Step ${player.until} of ${eventCount}`}
        onInput={(event) => player.seek(Number(event.currentTarget.value))}
      />
      <div class={styles.buttons}>
        <PlayerButtons player={player} />
      </div>
    </div>
  );
}
