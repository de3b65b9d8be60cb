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
  /** False until the learner has made a prediction. The run cannot be played before that. */
  readonly isPlayable: boolean;
  /**
   * Whether the caller reads out the last step, together with what follows it, when the run first ends. The view then
   * stays silent, because the effects of a parent and its child run in no fixed order, and the later sentence wins.
   */
  readonly callerAnnouncesEnd?: boolean;
}

/** Shows a run: the diagram, its controls, and the same steps as text. */
export function RunView({ run, title, player, isPlayable, callerAnnouncesEnd = false }: RunViewProps) {
  const [chosen, setChosen] = useState<number | null>(null);
  const { until } = player;
  // An event that was tapped stays highlighted until the next step, which highlights the new event.
  useLayoutEffect(() => setChosen(null), [until]);
  const latest = isPlayable && until > 0 ? until - 1 : null;
  const current = chosen ?? latest;
  useSpoken(run, latest, player, callerAnnouncesEnd);
  const currentEvent = current === null ? undefined : run.events[current];
  return (
    <div class={styles.view} data-playable={isPlayable} data-ended={player.hasEnded}>
      <DiagramWithText
        {...{ run, title, until }}
        isOpen={!isPlayable}
        selected={current}
        onSelect={setChosen}
        caption={currentEvent && <Prose as="p" class={styles.says} text={currentEvent.text} />}
      >
        {(textSwitch) => (
          <>
            {isPlayable && <Controls player={player} length={run.events.length} />}
            {until > 0 && (
              <div class="buttons">
                <Button {...textSwitch} />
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

/** Reads a step out when the learner has moved to it, but not when the page opens. */
function useSpoken({ events }: Run, latest: number | null, player: RunPlayer, callerSaysEnd: boolean): void {
  const { isMoved, hasEnded } = player;
  const before = useRef({ latest, hasEnded });
  useEffect(() => {
    const isNew = before.current.latest !== latest;
    const isFirstEnd = hasEnded && !before.current.hasEnded;
    before.current = { latest, hasEnded };
    if (isFirstEnd && callerSaysEnd) return;
    const event = latest === null ? undefined : events[latest];
    if (isNew && isMoved && event) announce(markupToPlainText(event.text));
  }, [latest, isMoved]);
}

interface ControlsProps {
  readonly player: RunPlayer;
  readonly length: number;
}

function Controls({ player, length }: ControlsProps) {
  return (
    <div class={styles.controls}>
      <input
        class={styles.scrub}
        type="range"
        min={0}
        max={length}
        step={1}
        value={player.until}
        aria-label="Step"
        aria-valuetext={`Step ${player.until} of ${length}`}
        onInput={(event) => player.seek(Number(event.currentTarget.value))}
      />
      <div class={styles.buttons}>
        <PlayerButtons player={player} />
      </div>
    </div>
  );
}
