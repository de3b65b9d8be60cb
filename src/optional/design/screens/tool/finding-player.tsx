import type { ComponentChildren } from 'preact';
import { formatCount } from '#base/plural.ts';
import type { Finding } from '#optional/design/rules/answers.ts';
import boardPageStyles from '#view/features/page/board-page.module.css';
import { StepList } from '#view/figures/run-player/step-list.tsx';
import type { RunPlayer } from '#view/figures/run-player/use-run-player.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { ProgressDots } from '#view/ui/drawing/progress-dots.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import styles from './design-run.module.css';
import { FindingTimeline } from './finding-timeline.tsx';
import { formatFaultCount } from './finding-text.ts';
import { TextWithCode, stripBackticks } from '#view/ui/text/text-with-code.tsx';

export interface FindingPlayback {
  /** The run to play, which ends in a harm. */
  readonly finding: Finding;
  /** Its `until` is the number of steps played so far, so 0 is the initial state. */
  readonly player: RunPlayer;
}

interface FindingPlayerProps extends FindingPlayback {
  /** What has gone wrong by the end of the run, in a few words. */
  readonly harm: string;
  /** Rendered between the step's sentence and the buttons. */
  readonly children?: ComponentChildren;
  /** The primary button's label and action at the end of the run. */
  readonly atEnd: { readonly label: string; readonly onClick: () => void };
  readonly onMakeCard: () => void;
}

/** Plays a finding on the timeline, one step per tap. Render it inside a `StudyFrame`. */
export function FindingPlayer({ harm, children, atEnd, onMakeCard, ...playback }: FindingPlayerProps) {
  const { finding } = playback;
  const step = playback.player.until;
  const isOver = step === finding.steps.length;
  const goBack = () => goToStep(playback, step - 1);
  // Screen readers don't notice when the focused button changes its purpose, so announce that.
  const goForward = () => goToStep(playback, step + 1, ` The main button is now “${atEnd.label}”.`);
  useShortcuts({ ArrowLeft: goBack, ArrowRight: goForward, ' ': goForward });
  const primaryAction = isOver ? atEnd : { label: 'Next', onClick: goForward };
  // Step 0 is the initial state, so there's one more position than there are steps.
  const stepNumbers = [...finding.steps.keys(), finding.steps.length];
  return (
    <>
      <div data-progress>
        <ProgressDots dots={stepNumbers.map((stepNumber) => ({ isLit: stepNumber <= step }))} currentIndex={step} />
      </div>
      <div class={boardPageStyles.board} data-diagram="board">
        <FindingTimeline {...{ finding, step, harm }} />{' '}
      </div>
      <div class={styles.words}>
        <div>
          <p class="kicker">{formatStepCounter(finding, step)}</p>
          <div class={styles.sentences}>
            <p>
              <strong>
                <TextWithCode text={getStepSentence(finding, step)} />
              </strong>{' '}
              {isOver && <TextWithCode text={finding.outcome} />}
            </p>
            {/* Invisible copies of all the sentences reserve space for the longest, so the diagram doesn't move. */}
            {stepNumbers.map((stepNumber) => (
              <span key={stepNumber} data-sentence={getStepSentence(finding, stepNumber)} />
            ))}
          </div>
        </div>
        {children}
        <StudyFooter
          secondary={
            <>
              <FooterAction isDisabled={step === 0} onClick={goBack} shortcut="ArrowLeft">
                Back
              </FooterAction>
              <FooterAction onClick={onMakeCard}>Make a card</FooterAction>
            </>
          }
        >
          <Button variant="go" onClick={primaryAction.onClick}>
            {primaryAction.label}
          </Button>
        </StudyFooter>
      </div>
    </>
  );
}

/** Lists a finding's steps as sentences. Choosing one moves the player to that step. */
export function FindingSteps(playback: FindingPlayback) {
  const { until: playedStepCount } = playback.player;
  const steps = playback.finding.steps.map(({ sentence, fault }, index) => (
    <span key={index}>
      {fault && <strong class={styles.harm}>Fault: </strong>}
      <TextWithCode text={`${sentence}.`} />
    </span>
  ));
  return (
    <StepList
      steps={steps}
      current={playedStepCount > 0 ? playedStepCount - 1 : null}
      onChoose={(index) => goToStep(playback, index + 1)}
    />
  );
}

/**
 * Moves the player to `step` and announces it, unless it's out of range. `endMessage` is added to the announcement of
 * the last step.
 */
function goToStep({ finding, player }: FindingPlayback, step: number, endMessage = ''): void {
  if (step < 0 || step > finding.steps.length) return;
  player.seek(step);
  announce(buildStepAnnouncement(finding, step) + (step === finding.steps.length ? endMessage : ''));
}

export function buildStepAnnouncement(finding: Finding, step: number): string {
  const outcome = step === finding.steps.length ? ` ${finding.outcome}` : '';
  return stripBackticks(`${formatStepCounter(finding, step)}: ${getStepSentence(finding, step)}${outcome}`);
}

/** Returns "Start" for step 0, and otherwise text such as "Step 3 of 7" or "Step 3 of 7, fault 1 of 2". */
function formatStepCounter({ steps, faults }: Finding, step: number): string {
  if (step === 0) return 'Start';
  const faultsSoFar = steps.slice(0, step).filter(({ fault }) => fault).length;
  return `Step ${step} of ${steps.length}${steps[step - 1]?.fault ? `, fault ${faultsSoFar} of ${faults.length}` : ''}`;
}

/** Steps count from 1. Step 0 is the initial state, and gets a summary of the run instead. */
function getStepSentence({ steps, faults }: Finding, step: number): string {
  const stepCount = formatCount(steps.length, 'step');
  return `${steps[step - 1]?.sentence ?? `The shortest run has ${stepCount} and ${formatFaultCount(faults.length)}`}.`;
}
