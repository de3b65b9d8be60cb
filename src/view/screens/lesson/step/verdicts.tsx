/** The feedback that a step gives on wrong and correct answers. A new verdict takes the focus and scrolls into view. */
import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import type { MistakeFeedback } from '#content/actions/action-rules.ts';
import { describeStepAnswer } from '#content/lessons/step-answers.ts';
import type { Step } from '#content/lessons/step.ts';
import { Prose } from '#view/figures/prose.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import { scrollToVerdict } from './keep-in-view.ts';

/** The answer that closed a question. */
export interface FinalStepAnswer<Answer> {
  readonly given: Answer;
  /**
   * `null` if the answer was revealed, in which case `given` is the solution. `false` if a miss closed the question.
   */
  readonly isRight: boolean | null;
}

export interface StepVerdictState {
  readonly step: Step;
  readonly answer: FinalStepAnswer<unknown> | undefined;
  /** The feedback on the latest wrong answer, until the correct answer is found or revealed. */
  readonly mistake: MistakeFeedback | undefined;
  /** How many times the learner has submitted or revealed an answer since the step appeared. */
  readonly submissionCount: number;
}

interface VerdictProps extends StepVerdictState {
  /**
   * Whether the verdict is inside an option. The option already shows whether it's correct, so only screen readers get
   * that part of the verdict.
   */
  readonly isInOption?: boolean;
}

const getAnswerElementId = ({ id }: Step): string => `answer-to-${id}`;

/**
 * The feedback on a wrong answer. `feedbackLead` says which part of the answer it's about, if that isn't clear on
 * screen.
 */
export function MissVerdict(props: VerdictProps & { readonly feedbackLead?: ComponentChildren }) {
  const { step, answer, mistake, submissionCount, feedbackLead, isInOption = false } = props;
  const verdictRef = useVerdictFocus(submissionCount);
  const { why, change } = mistake ?? {};
  return (
    <div data-verdict="false" ref={verdictRef} aria-describedby={answer && getAnswerElementId(step)}>
      <p>
        <strong class={isInOption && why ? 'hidden-text' : undefined}>Not quite. </strong>
        {feedbackLead} {why && <Prose text={why} />}
        {!answer && change && <DiagramChange meaning={change.meaning} why={why} />}
        {!answer && <span class={why ? 'hidden-text' : undefined}> Try again, or show the answer.</span>}
      </p>
    </div>
  );
}

/** Explains the correct answer. Unless the learner got it right, it also says what that answer is. */
export function AnswerVerdict({ step, answer, submissionCount, isInOption = false }: VerdictProps) {
  const { ask, why = '', after } = step;
  const isRight = answer?.isRight;
  // If a miss closed the question, the feedback on that miss takes the focus instead.
  const verdictRef = useVerdictFocus(isRight === false ? 0 : submissionCount);
  const verdict = isRight === null ? 'shown' : 'true';
  return (
    <div id={getAnswerElementId(step)} data-verdict={isRight === false ? undefined : verdict} ref={verdictRef}>
      <p>
        <span class={isInOption ? 'hidden-text' : undefined}>
          {isRight ? (
            <strong>Correct.</strong>
          ) : (
            ask && <Prose text={`The answer is: ${describeStepAnswer(ask)}`} />
          )}{' '}
        </span>
        <Prose text={why} />
        {after && <DiagramChange meaning={after.meaning} why={why} />}
      </p>
    </div>
  );
}

/** Tells a screen reader how the diagram changed, unless the explanation has just said the same thing. */
function DiagramChange({ meaning, why = '' }: { readonly meaning: string; readonly why: string | undefined }) {
  if (why.toLowerCase().includes(meaning.toLowerCase())) return null;
  return <span class="hidden-text"> The diagram now shows: {meaning}</span>;
}

/** Returns a ref for a verdict, which is focused and scrolled into view whenever the count changes, unless it's 0. */
function useVerdictFocus(submissionCount: number) {
  const verdictRef = useFocus<HTMLDivElement>(submissionCount > 0 && submissionCount);
  useEffect(
    () => (submissionCount > 0 && verdictRef.current ? scrollToVerdict(verdictRef.current) : undefined),
    [submissionCount],
  );
  return verdictRef;
}
