import type { ComponentChildren, VNode } from 'preact';
import type { WhatIf } from '#content/simulations/what-if.ts';
import { Prose } from '#view/figures/prose.tsx';
import { AnsweredOptions } from '#view/ui/answers/answered-options.tsx';
import { AnswerButtons } from '#view/ui/answers/answer-buttons.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { LabModel } from './lab-model.ts';
import type { ActiveWhatIf } from './lab-state.ts';
import { isAtWhatIfAnswer } from './narration.tsx';
import styles from './lab-screen.module.css';
import { useFocus } from '#view/ui/layout/focus.ts';

interface WhatIfDialogProps {
  readonly model: LabModel;
  /** The questions for the current protocol. */
  readonly whatIfs: readonly WhatIf[];
  readonly isOpen: boolean;
  readonly onClose: () => void;
}

/** Lists the "What if?" questions. Each asks the learner for a guess, and then plays a run that shows the answer. */
export function WhatIfDialog({ model, whatIfs, isOpen, onClose }: WhatIfDialogProps) {
  return (
    <Dialog title="What if?" isOpen={isOpen} onClose={onClose}>
      <p class="quiet">Each question uses its own cluster and network. You can go back to your run afterwards.</p>
      {model.ownRunSettings.value && <Button onClick={() => (onClose(), returnToOwnRun(model))}>Back to my run</Button>}
      <WhatIfList whatIfs={whatIfs} onAsk={(whatIf) => (onClose(), model.ask(whatIf))} />
    </Dialog>
  );
}

interface WhatIfListProps {
  readonly whatIfs: readonly WhatIf[];
  readonly onAsk: (whatIf: WhatIf) => void;
}

export function WhatIfSection(props: WhatIfListProps): VNode | null {
  if (props.whatIfs.length === 0) return null;
  return (
    <section class="stack">
      <h2 class={styles.heading}>What if?</h2>
      <WhatIfList {...props} />
    </section>
  );
}

function WhatIfList({ whatIfs, onAsk }: WhatIfListProps): VNode {
  return (
    <div class={styles.tiles}>
      {whatIfs.map((whatIf) => (
        <Button key={whatIf.id} onClick={() => onAsk(whatIf)}>
          {whatIf.name}
        </Button>
      ))}
    </div>
  );
}

interface WhatIfPanelProps {
  readonly model: LabModel;
  /** Whether to play the run after a guess. If false, the run jumps straight to the answer. */
  readonly hasMotion: boolean;
  /** Called after "Back to my run" has removed the panel, so that the caller can put the focus somewhere else. */
  readonly onExit: () => void;
}

/**
 * Shows the active "What if?" question. Once it's answered, it's only shown while the run is at the answer's moment.
 */
export function WhatIfPanel({ model, hasMotion, onExit }: WhatIfPanelProps) {
  const activeWhatIf = model.activeWhatIf.value;
  const ownRunSettings = model.ownRunSettings.value;
  if (model.progress.value === null || activeWhatIf === null || (activeWhatIf.isAnswered && !isAtWhatIfAnswer(model))) {
    return null;
  }
  const submitGuess = (option: string, skipsPlayback = false) => model.submitGuess(option, hasMotion && !skipsPlayback);
  return (
    <WhatIfQuestion key={activeWhatIf.whatIf.id} activeWhatIf={activeWhatIf} onGuess={submitGuess}>
      {ownRunSettings && (
        <button type="button" class={styles.tool} onClick={() => (returnToOwnRun(model), setTimeout(onExit))}>
          Back to my run
        </button>
      )}
    </WhatIfQuestion>
  );
}

/** Restores the run that the learner had before a "What if?" question replaced it. */
function returnToOwnRun(model: LabModel): void {
  const ownRunSettings = model.ownRunSettings.peek();
  if (ownRunSettings) model.startRun(ownRunSettings);
  announce('You’re back in your own run.');
}

interface WhatIfQuestionProps {
  readonly activeWhatIf: ActiveWhatIf;
  readonly onGuess: (option: string, skipsPlayback?: boolean) => void;
  /** Only shown once the question has been answered. */
  readonly children: ComponentChildren;
}

/** Has three phases: asking for a guess, playing the run, and showing the answer. Each phase focuses its own text. */
function WhatIfQuestion({ activeWhatIf, onGuess, children }: WhatIfQuestionProps) {
  const { whatIf, guess, isAnswered } = activeWhatIf;
  const isCorrect = guess === whatIf.answer;
  const chosenOption = whatIf.options.find((option) => option.id === guess);
  const correctOption = whatIf.options.find((option) => option.id === whatIf.answer);
  const unansweredPhase = guess === null ? 'asked' : 'playing';
  const textRef = useFocus<HTMLParagraphElement>(isAnswered ? 'answered' : unansweredPhase);
  const renderQuestionOrVerdict = () => {
    if (isAnswered) {
      const why = (
        <p ref={textRef}>
          <span class="hidden-text">
            {isCorrect ? 'Correct.' : `Not quite. The answer is “${correctOption?.text}”.`}{' '}
          </span>
          <Prose text={whatIf.why} />
        </p>
      );
      const wrongChoices = chosenOption && !isCorrect ? [chosenOption] : [];
      const options = [...wrongChoices, { id: whatIf.answer, text: correctOption?.text, why }];
      return (
        <>
          <Prose as="p" class={`${styles.question} ${styles.answered}`} text={whatIf.ask} />
          <AnsweredOptions options={options} chosen={[guess ?? '']} right={[whatIf.answer]} />
        </>
      );
    }
    if (guess === null) {
      return (
        <p key="question" class={styles.question} ref={textRef}>
          <Prose text={whatIf.ask} />
        </p>
      );
    }
    return (
      <div class={styles.tools}>
        <p ref={textRef}>You said “{chosenOption?.text}”.</p>
        <button type="button" class={styles.tool} onClick={() => onGuess(guess, true)}>
          Skip to the answer
        </button>
      </div>
    );
  };
  return (
    <div class={styles.asked}>
      {renderQuestionOrVerdict()}
      {isAnswered && children}
      {guess === null && <AnswerButtons options={whatIf.options} onTap={onGuess} />}
    </div>
  );
}
