import type { VNode } from 'preact';
import { PlayerButton } from '#view/figures/run-player/player-button.tsx';
import { moveSentence } from '#simulation/simulator/sentence.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { PlayerSymbol } from '#view/ui/controls/player-symbol.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { LabModel } from './lab-model.ts';
import styles from './lab-screen.module.css';
import { getLabNarration } from './narration.tsx';
import workspaceStyles from './workspace.module.css';

/** Plays or pauses, and announces the new state, because screen readers don't reliably report a button's new label. */
export function toggleLabPlayback(model: LabModel): void {
  (model.isPlaying.peek() ? model.pause : model.play)();
  announce(model.isPlaying.peek() ? 'Running.' : 'Paused.');
}

/** Describes the last move, even if it was too routine to be narrated as an event. */
function describeLastMove(model: LabModel): string {
  const moment = model.getMoment();
  const lastEntry = moment?.run.history()[moment.cursor];
  if (!moment || !lastEntry) return getLabNarration(model);
  const worldBefore = moment.run.getStateAt(moment.cursor - 1).world;
  return lastEntry.event?.text ?? `${moveSentence(moment.setUp.config, worldBefore, lastEntry.move)}.`;
}

interface LabControlsProps {
  readonly model: LabModel;
  /** False if the learner prefers reduced motion, in which case there's no Play button. */
  readonly hasMotion: boolean;
  /** Whether the protocol has any what-if questions. */
  readonly hasQuestions: boolean;
  /** Opens a dialog. `again` is the comparison, and `setUp` is the configuration. */
  readonly onOpen: (dialog: 'whatIf' | 'again' | 'history' | 'setUp' | 'share') => void;
  /** Called when Undo is about to disappear, so that the focus can be moved elsewhere. */
  readonly onUndone: () => void;
}

/** The playback controls. The learner can move through a paused run, and it continues from wherever they leave it. */
export function LabControls(props: LabControlsProps): VNode {
  const { model, hasMotion } = props;
  const isPlaying = model.isPlaying.value;
  const isIntro = model.isIntro.value;
  const run = model.progress.value?.run;
  /** Whether the run has ended and there's nothing left to replay. */
  const isOver = run?.hasEnded() === true && model.cursor.value === run.history().length - 1;
  // Hide the player while the learner is guessing, because the primary button and Space would give away the answer.
  const isGuessing = model.activeWhatIf.value?.guess === null && !isPlaying;
  /** Wraps a command so that it also ends the introduction and announces the result. */
  const withAnnouncement =
    (command: () => void, getAnnouncement = getLabNarration) =>
    (): void => {
      model.isIntro.value = false;
      command();
      announce(getAnnouncement(model));
    };
  const goBack = withAnnouncement(model.previousEvent);
  const goForward = withAnnouncement(model.nextEvent);
  const startOwnRun = withAnnouncement(() => model.startRun(model.settings.peek()));
  const togglePlayback = (): void => toggleLabPlayback(model);
  useShortcuts({
    ...(hasMotion && !isGuessing && { ' ': togglePlayback }),
    ArrowLeft: goBack,
    ArrowRight: goForward,
    s: withAnnouncement(model.step, describeLastMove),
  });
  return (
    <div class={workspaceStyles.foot} data-foot="words">
      <div data-whole>
        {model.canUndoDiscard.value && <UndoRow {...props} />}
        {!isIntro && <Tools {...props} />}
        {!isGuessing && (
          <div class={workspaceStyles.player}>
            {!isIntro && (
              <PlayerButton
                symbol="previous"
                label="Previous step"
                isDisabled={model.cursor.value < 0}
                onClick={goBack}
              />
            )}
            {hasMotion && (
              <PlayerButton
                symbol={isPlaying ? 'pause' : 'play'}
                label={isPlaying ? 'Pause' : 'Play'}
                isDisabled={isOver}
                onClick={togglePlayback}
              />
            )}
            {hasMotion && !isIntro && (
              <Button isDisabled={isOver} onClick={model.changeSpeed}>
                <span class="hidden-text">Speed </span>
                {`${model.speed.value}×`}
              </Button>
            )}
            <Button
              key="primary"
              variant="go"
              isDisabled={isOver && !isIntro}
              onClick={isIntro ? startOwnRun : goForward}
            >
              {!isIntro && <PlayerSymbol name="next" />}
              {isIntro ? 'Start your own run' : 'Next step'}
            </Button>
          </div>
        )}
      </div>
    </div>
  );
}

function UndoRow({ model, onUndone }: LabControlsProps): VNode {
  const undo = (): void => {
    model.undoDiscard();
    onUndone();
    announce('You’re back in your earlier run.');
  };
  return (
    <p class={styles.tools}>
      <span class="quiet">Your moves or faults were discarded.</span>
      <button type="button" class={styles.tool} onClick={undo}>
        Undo
      </button>
    </p>
  );
}

function Tools({ model, hasQuestions, onOpen }: LabControlsProps): VNode {
  const renderTool = (label: string, dialog: Parameters<typeof onOpen>[0]): VNode => (
    <button type="button" class={styles.tool} onClick={() => onOpen(dialog)}>
      {label}
    </button>
  );
  return (
    <div class={styles.tools}>
      {hasQuestions && renderTool('What if?', 'whatIf')}
      {renderTool(model.comparison.value ? 'Comparison' : 'Compare', 'again')}
      {renderTool('History', 'history')}
      {renderTool('Configure', 'setUp')}
      {renderTool('Share', 'share')}
    </div>
  );
}
