import type { VNode } from 'preact';
import { PlayerButton } from '#view/figures/player/player-button.tsx';
import { moveSentence } from '#simulation/simulator/sentence.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { PlayerSymbol } from '#view/ui/controls/player-symbol.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { LabModel } from './lab-model.ts';
import styles from './lab-screen.module.css';
import { getLabNarration } from './narration.tsx';
import layout from './workspace.module.css';

/** The result is announced, because a screen reader does not reliably say that the label of a button has changed. */
export function toggleLabPlayback(model: LabModel): void {
  (model.isPlaying.peek() ? model.pause : model.play)();
  announce(model.isPlaying.peek() ? 'Running.' : 'Paused.');
}

/** What the last move was, also if it did not matter. */
function lastMoveOf(model: LabModel): string {
  const moment = model.moment();
  const last = moment?.run.history()[moment.cursor];
  if (!moment || !last) return getLabNarration(model);
  const before = moment.run.history()[moment.cursor - 1]?.world ?? moment.run.worldBeforeHistory();
  return last.event?.text ?? `${moveSentence(moment.setUp.config, before, last.move)}.`;
}

interface ControlsProps {
  readonly model: LabModel;
  readonly hasMotion: boolean;
  readonly hasQuestions: boolean;
  readonly onOpen: (dialog: 'whatIf' | 'again' | 'history' | 'setUp') => void;
}

/** What moves the run. A paused run is in the reader’s hands, and continues from wherever they leave it. */
export function LabControls(props: ControlsProps): VNode {
  const { model, hasMotion } = props;
  const isPlaying = model.isPlaying.value;
  const isIntro = model.isIntro.value;
  const run = model.progress.value?.run;
  /** Whether nothing is left to happen, and nothing to be shown again either. */
  const isOver = run?.hasEnded() === true && model.cursor.value === run.history().length - 1;
  // The primary button and Space would give away the answer.
  const isGuessing = model.asked.value?.guess === null && !isPlaying;
  const announced =
    (command: () => void, textOf = getLabNarration) =>
    (): void => {
      model.isIntro.value = false;
      command();
      announce(textOf(model));
    };
  const back = announced(model.previousEvent);
  const next = announced(model.nextEvent);
  const start = announced(() => model.change(model.settings.peek()));
  const toggle = (): void => toggleLabPlayback(model);
  useShortcuts({
    ...(hasMotion && !isGuessing && { ' ': toggle }),
    ArrowLeft: back,
    ArrowRight: next,
    s: announced(model.step, lastMoveOf),
  });
  return (
    <div class={layout.foot} data-foot="words">
      <div data-whole>
        {!isIntro && <Tools {...props} />}
        {!isGuessing && (
          <div class={layout.player}>
            {!isIntro && (
              <PlayerButton
                symbol="previous"
                label="Previous step"
                isDisabled={model.cursor.value < 0}
                onClick={back}
              />
            )}
            {hasMotion && (
              <PlayerButton
                symbol={isPlaying ? 'pause' : 'play'}
                label={isPlaying ? 'Pause' : 'Play'}
                isDisabled={isOver}
                onClick={toggle}
              />
            )}
            {hasMotion && !isIntro && (
              <Button isDisabled={isOver} onClick={model.changeSpeed}>
                <span class="hidden-text">Speed </span>
                {`${model.speed.value}×`}
              </Button>
            )}
            <Button key="primary" variant="go" isDisabled={isOver && !isIntro} onClick={isIntro ? start : next}>
              {!isIntro && <PlayerSymbol name="next" />}
              {isIntro ? 'Start your own run' : 'Next step'}
            </Button>
          </div>
        )}
      </div>
    </div>
  );
}

function Tools({ model, hasQuestions, onOpen }: ControlsProps): VNode {
  const tool = (label: string, dialog: Parameters<typeof onOpen>[0]): VNode => (
    <button type="button" class={styles.tool} onClick={() => onOpen(dialog)}>
      {label}
    </button>
  );
  return (
    <div class={styles.tools}>
      {hasQuestions && tool('What if?', 'whatIf')}
      {tool(model.comparison.value ? 'Comparison' : 'Compare', 'again')}
      {tool('History', 'history')}
      {tool('Configure', 'setUp')}
    </div>
  );
}
