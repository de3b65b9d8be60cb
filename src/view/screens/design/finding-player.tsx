import type { ComponentChildren } from 'preact';
import { formatCount } from '#base/plural.ts';
import type { Finding } from '#simulation/design/answers.ts';
import page from '#view/features/page/board-page.module.css';
import { StepList } from '#view/figures/player/step-list.tsx';
import type { RunPlayer } from '#view/figures/player/use-run-player.ts';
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
  readonly finding: Finding;
  readonly player: RunPlayer;
}

interface FindingPlayerProps extends FindingPlayback {
  /** What has gone wrong by the end of the run, in a few words. */
  readonly harm: string;
  /** Stands between the step's sentence and the buttons. */
  readonly children?: ComponentChildren;
  /** What the main button becomes at the end of the run. */
  readonly atEnd: { readonly label: string; readonly onClick: () => void };
  readonly onMakeCard: () => void;
}

/** Plays a finding on the timeline, one step for each tap. Its parts are meant for a `StudyFrame`. */
export function FindingPlayer({ harm, children, atEnd, onMakeCard, ...playback }: FindingPlayerProps) {
  const { finding } = playback;
  const step = playback.player.until;
  const isOver = step === finding.steps.length;
  const back = () => goToStep(playback, step - 1);
  // A screen reader does not notice that the focused button has got another job.
  const next = () => goToStep(playback, step + 1, ` The main button is now “${atEnd.label}”.`);
  useShortcuts({ ArrowLeft: back, ArrowRight: next, ' ': next });
  const main = isOver ? atEnd : { label: 'Next', onClick: next };
  const moments = [...finding.steps.keys(), finding.steps.length];
  return (
    <>
      <div data-progress>
        <ProgressDots dots={moments.map((each) => ({ isLit: each <= step }))} currentIndex={step} />
      </div>
      <div class={page.board} data-diagram="board">
        <FindingTimeline {...{ finding, step, harm }} />{' '}
      </div>
      <div class={styles.words}>
        <div>
          <p class="kicker">{countWords(finding, step)}</p>
          <div class={styles.sentences}>
            <p>
              <strong>
                <TextWithCode text={stepSentence(finding, step)} />
              </strong>{' '}
              {isOver && <TextWithCode text={finding.outcome} />}
            </p>
            {moments.map((each) => (
              <span key={each} data-sentence={stepSentence(finding, each)} />
            ))}
          </div>
        </div>
        {children}
        <StudyFooter
          secondary={
            <>
              <FooterAction isDisabled={step === 0} onClick={back} shortcut="ArrowLeft">
                Back
              </FooterAction>
              <FooterAction onClick={onMakeCard}>Make a card</FooterAction>
            </>
          }
        >
          <Button variant="go" onClick={main.onClick}>
            {main.label}
          </Button>
        </StudyFooter>
      </div>
    </>
  );
}

/** All steps of a finding as sentences, each of which leads to its moment. */
export function FindingSteps(playback: FindingPlayback) {
  const { until } = playback.player;
  const steps = playback.finding.steps.map(({ sentence, fault }, index) => (
    <span key={index}>
      {fault && <strong class={styles.harm}>Fault: </strong>}
      <TextWithCode text={`${sentence}.`} />
    </span>
  ));
  return (
    <StepList
      steps={steps}
      current={until > 0 ? until - 1 : null}
      onChoose={(index) => goToStep(playback, index + 1)}
    />
  );
}

/** `atEnd` is said after the last step. */
function goToStep({ finding, player }: FindingPlayback, step: number, atEnd = ''): void {
  if (step < 0 || step > finding.steps.length) return;
  player.seek(step);
  announce(buildStepAnnouncement(finding, step) + (step === finding.steps.length ? atEnd : ''));
}

export function buildStepAnnouncement(finding: Finding, step: number): string {
  const end = step === finding.steps.length ? ` ${finding.outcome}` : '';
  return stripBackticks(`${countWords(finding, step)}: ${stepSentence(finding, step)}${end}`);
}

function countWords({ steps, faults }: Finding, step: number): string {
  if (step === 0) return 'Start';
  const struck = steps.slice(0, step).filter(({ fault }) => fault).length;
  return `Step ${step} of ${steps.length}${steps[step - 1]?.fault ? `, fault ${struck} of ${faults.length}` : ''}`;
}

function stepSentence({ steps, faults }: Finding, step: number): string {
  const length = formatCount(steps.length, 'step');
  return `${steps[step - 1]?.sentence ?? `The shortest run has ${length} and ${formatFaultCount(faults.length)}`}.`;
}
