/** What all kinds of step share: where the picture, the words, the verdict and the controls stand, and the buttons. */
import type { ComponentChildren, VNode } from 'preact';
import { useId, useRef } from 'preact/hooks';
import { hasStepVerdict } from '#content/lessons/step-answers.ts';
import { Prose } from '#view/figures/prose.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import { FooterAction, StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { useStickyPicture } from './keep-in-view.ts';
import styles from './step.module.css';
import { AnswerVerdict, type StepVerdictState, MissVerdict } from './verdicts.tsx';

/** Where the buttons below a step lead. */
export interface StepNavigation {
  readonly onNext: () => void;
  /** Absent on the first step. */
  readonly onBack: (() => void) | undefined;
  /** Present on the first step of a section that is not read yet. */
  readonly onSkipSection: (() => void) | undefined;
}

export interface StepProps extends StepVerdictState {
  /** The step's picture, in which a mistake or the right answer plays out. */
  readonly picture: ComponentChildren;
  readonly onShowAnswer: () => void;
  readonly onAgain: () => void;
  readonly exits: StepNavigation;
}

export interface StepFrameProps extends StepProps {
  /**
   * Where the reader answers: with `controls` below the question, in the `picture`, or in a `form`, which shows the question
   * itself and carries the id of the step.
   */
  readonly layout: 'controls' | 'picture' | 'form';
  readonly controls?: ComponentChildren;
  /** On a wide screen, a `board` fills its panel, and a `picture` is centred in it. */
  readonly diagram?: 'picture' | 'board';
  /** Whether the widget puts the verdicts among its controls. Otherwise the frame gives them a box. */
  readonly hasInlineVerdicts?: boolean;
  /** Says which part of a wrong answer its reason is about. */
  readonly lead?: ComponentChildren;
  /** How to answer, if the controls do not show it. */
  readonly hint?: ComponentChildren;
  /** The main button while the question is open, if an answer has to be confirmed. */
  readonly confirm?: ComponentChildren;
  /** A `form` that is still open. It can be skipped, but not by the primary button, which Enter presses. */
  readonly isUnfinished?: boolean;
  /** A further `FootAction` after the answer. */
  readonly extraAction?: ComponentChildren;
}

export function StepFrame(props: StepFrameProps) {
  const { step, answer, mistake, picture, controls, layout, hasInlineVerdicts = false, diagram = 'picture' } = props;
  const ask = hasStepVerdict(step) ? step.ask : undefined;
  const hasVerdict = answer !== undefined || mistake !== undefined;
  const pinned = useRef<HTMLDivElement>(null);
  useStickyPicture(pinned);
  const isOpen = ask !== undefined && !answer;
  const state = answer && (answer.isRight === null ? 'shown' : 'answered');
  return (
    <>
      <article
        class={styles.step}
        data-layout={layout}
        data-step={step.ask?.kind ?? 'read'}
        data-state={ask && state}
        data-unanswered={isOpen || undefined}
      >
        <Words {...props} hasVerdict={hasVerdict} />
        <div class={styles.picture} data-diagram={picture ? diagram : undefined} ref={pinned}>
          {picture}
        </div>
        {controls && <div class={styles.controls}>{controls}</div>}
        {hasVerdict && !hasInlineVerdicts && (
          <div class={styles.verdicts}>
            {mistake && <MissVerdict {...props} />}
            {answer && <AnswerVerdict {...props} />}
          </div>
        )}
      </article>
      <StepFoot {...props} isOpen={isOpen} />
    </>
  );
}

/** A question without a story opens its step itself, so that the focus is never on nothing. */
function Words({ step, hint, layout, hasVerdict }: StepFrameProps & { readonly hasVerdict: boolean }) {
  const questionId = useId();
  const ask = hasStepVerdict(step) ? step.ask : undefined;
  const hadVerdict = useRef(false);
  hadVerdict.current ||= hasVerdict;
  // The button that asks again disappears, so the words take the focus.
  const ref = useFocus<HTMLDivElement>(hadVerdict.current && !hasVerdict);
  const opening = { ref, 'data-opens-step': layout !== 'form' || undefined };
  const hasStory = step.text !== undefined || !ask;
  return (
    <>
      <div class={styles.story} data-lesson-text>
        <div
          id={layout === 'form' ? undefined : step.id}
          aria-describedby={ask && questionId}
          {...(hasStory && opening)}
        >
          {step.text && <Prose as="p" class="read" text={step.text} />}
        </div>
      </div>
      {ask && (
        <p class={styles.question} id={questionId} {...(!hasStory && opening)}>
          <Prose text={ask.prompt} />
          {hint !== undefined && <span class={styles.hint}> {hint}</span>}
        </p>
      )}
    </>
  );
}

/** Show answer goes below the answers, where Next will be, unless Submit is there. */
function StepFoot(props: StepFrameProps & { readonly isOpen: boolean }): VNode {
  const { exits, answer, confirm, extraAction, isOpen, isUnfinished } = props;
  const showAnswer = <FooterAction onClick={props.onShowAnswer}>Show answer</FooterAction>;
  const next = (
    <Button key="next" variant={isUnfinished ? 'plain' : 'go'} onClick={exits.onNext}>
      Next
    </Button>
  );
  const secondary = (
    <>
      {exits.onSkipSection && <FooterAction onClick={exits.onSkipSection}>Skip section</FooterAction>}
      {isOpen && confirm && showAnswer}
      {answer && <IconButton icon="undo" label="Ask me again" onClick={props.onAgain} />}
      {answer && extraAction}
    </>
  );
  return (
    <StudyFooter onBack={exits.onBack} secondary={secondary}>
      {isOpen ? confirm || showAnswer : next}
    </StudyFooter>
  );
}
