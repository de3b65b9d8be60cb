import { moveSentence } from '#simulator/sentence.ts';
import { Button } from '#ui/controls/button.tsx';
import { PlayerSymbol } from '#ui/controls/player-symbol.tsx';
import { useShortcuts } from '#ui/controls/shortcuts.ts';
import { announce } from '#ui/layout/live-region.tsx';
import type { LabModel } from './lab-model.ts';
import styles from './lab-screen.module.css';
import { narrationOf } from './narration.tsx';

/** The result is announced, because a screen reader does not reliably say that the label of a button has changed. */
export function runOrPause(model: LabModel): void {
  (model.isPlaying.peek() ? model.pause : model.play)();
  announce(model.isPlaying.peek() ? 'Running.' : 'Paused.');
}

/** What the last move was, also if it did not matter. */
function lastMoveOf(model: LabModel): string {
  const moment = model.moment();
  const last = moment?.run.kept()[moment.cursor];
  if (!moment || !last) return narrationOf(model);
  const before = moment.run.kept()[moment.cursor - 1]?.world ?? moment.run.before();
  return last.event?.text ?? `${moveSentence(moment.setUp.config, before, last.move)}.`;
}

interface ControlsProps {
  readonly model: LabModel;
  readonly hasMotion: boolean;
  readonly hasQuestions: boolean;
  readonly onOpen: (dialog: 'whatIf' | 'again' | 'history') => void;
}

/** What moves the run. A paused run is in the reader’s hands, and continues from wherever they leave it. */
export function Controls({ model, hasMotion, hasQuestions, onOpen }: ControlsProps) {
  const isPlaying = model.isPlaying.value;
  const run = model.progress.value?.run;
  /** Whether nothing is left to happen, and nothing to be shown again either. */
  const isOver = run?.hasEnded() === true && model.cursor.value === run.kept().length - 1;
  const back = () => (model.previousEvent(), announce(narrationOf(model)));
  const next = () => (model.nextEvent(), announce(narrationOf(model)));
  const step = () => (model.step(), announce(lastMoveOf(model)));
  useShortcuts({ ...(hasMotion && { ' ': () => runOrPause(model) }), ArrowLeft: back, ArrowRight: next, s: step });
  const tool = (label: string, onClick: () => void) => (
    <button type="button" class={styles.tool} onClick={onClick}>
      {label}
    </button>
  );
  return (
    <>
      <div class={styles.tools}>
        {hasQuestions && tool('What if?', () => onOpen('whatIf'))}
        {tool(model.comparison.value ? 'Comparison' : 'Compare', () => onOpen('again'))}
        {tool('History', () => onOpen('history'))}
      </div>
      <div class={styles.player}>
        <Button isOff={model.cursor.value < 0} onClick={back}>
          <PlayerSymbol name="previous" />
          <span class="hidden-text">Previous event</span>
        </Button>
        {hasMotion && (
          <Button isOff={isOver} onClick={() => runOrPause(model)}>
            {isPlaying ? 'Pause' : 'Run'}
          </Button>
        )}
        <Button isOff={isOver} onClick={isPlaying ? model.changeSpeed : step}>
          {isPlaying && <span class="hidden-text">Speed </span>}
          {isPlaying ? `${model.speed.value}×` : 'Step'}
        </Button>
        <Button variant="go" isOff={isOver} onClick={next}>
          Next event
        </Button>
      </div>
    </>
  );
}
