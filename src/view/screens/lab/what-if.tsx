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
  /** The questions about the protocol on the board. */
  readonly whatIfs: readonly WhatIf[];
  readonly isOpen: boolean;
  readonly onClose: () => void;
}

/** Each question asks for a guess, and a run answers it. */
export function WhatIfDialog({ model, whatIfs, isOpen, onClose }: WhatIfDialogProps) {
  return (
    <Dialog title="What if?" isOpen={isOpen} onClose={onClose}>
      <p class="quiet">Each question uses its own cluster and network. You can go back to your run afterwards.</p>
      {model.own.value && <Button onClick={() => (onClose(), goBack(model))}>Back to my run</Button>}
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

interface WhatIfPartProps {
  readonly model: LabModel;
  readonly hasMotion: boolean;
  /** Called when the question has gone together with the focused button. */
  readonly onExit: () => void;
}

/** The question that is being asked. Its answer makes way for the narration when the reader takes the run further. */
export function WhatIfPanel({ model, hasMotion, onExit }: WhatIfPartProps) {
  const asked = model.asked.value;
  const own = model.own.value;
  if (model.progress.value === null || asked === null || (asked.isAnswered && !isAtWhatIfAnswer(model))) return null;
  const guess = (option: string, isAtOnce = false) => model.guess(option, hasMotion && !isAtOnce);
  return (
    <Question key={asked.whatIf.id} asked={asked} onGuess={guess}>
      {own && (
        <button type="button" class={styles.tool} onClick={() => (goBack(model), setTimeout(onExit))}>
          Back to my run
        </button>
      )}
    </Question>
  );
}

function goBack(model: LabModel): void {
  const own = model.own.peek();
  if (own) model.change(own);
  announce('You’re back in your own run.');
}

interface QuestionProps {
  readonly asked: ActiveWhatIf;
  readonly onGuess: (option: string, isAtOnce?: boolean) => void;
  readonly children: ComponentChildren;
}

function Question({ asked, onGuess, children }: QuestionProps) {
  const { whatIf, guess, isAnswered } = asked;
  const isRight = guess === whatIf.answer;
  const chosen = whatIf.options.find((option) => option.id === guess);
  const answer = whatIf.options.find((option) => option.id === whatIf.answer);
  const openStage = guess === null ? 'asked' : 'playing';
  const words = useFocus<HTMLParagraphElement>(isAnswered ? 'answered' : openStage);
  const questionOrVerdict = () => {
    if (isAnswered) {
      const why = (
        <p ref={words}>
          <span class="hidden-text">{isRight ? 'Correct.' : `Not quite. The answer is “${answer?.text}”.`} </span>
          <Prose text={whatIf.why} />
        </p>
      );
      const mistakes = chosen && !isRight ? [chosen] : [];
      const options = [...mistakes, { id: whatIf.answer, text: answer?.text, why }];
      return (
        <>
          <Prose as="p" class={`${styles.question} ${styles.answered}`} text={whatIf.ask} />
          <AnsweredOptions options={options} chosen={[guess ?? '']} right={[whatIf.answer]} />
        </>
      );
    }
    if (guess === null) {
      return (
        <p key="question" class={styles.question} ref={words}>
          <Prose text={whatIf.ask} />
        </p>
      );
    }
    return (
      <div class={styles.tools}>
        <p ref={words}>You said “{chosen?.text}”.</p>
        <button type="button" class={styles.tool} onClick={() => onGuess(guess, true)}>
          Skip to the answer
        </button>
      </div>
    );
  };
  return (
    <div class={styles.asked}>
      {questionOrVerdict()}
      {isAnswered && children}
      {guess === null && <AnswerButtons options={whatIf.options} onTap={onGuess} />}
    </div>
  );
}
