/** What a step says about a wrong answer, and about the right one. A verdict that is new takes the focus and comes into view. */
import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import type { MistakeFeedback } from '#content/actions/action-rules.ts';
import { describeStepAnswer } from '#content/lessons/step-answers.ts';
import type { Step } from '#content/lessons/step.ts';
import { Prose } from '#view/figures/prose.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import { scrollToVerdict } from './keep-in-view.ts';

export interface FinalStepAnswer<Answer> {
  readonly given: Answer;
  /** `null` if the answer was shown, and `given` is then the solution. `false` if a miss has closed the question. */
  readonly isRight: boolean | null;
}

export interface StepVerdictState {
  readonly step: Step;
  readonly answer: FinalStepAnswer<unknown> | undefined;
  /** The reply to the latest wrong answer, until the right one is found or shown. */
  readonly mistake: MistakeFeedback | undefined;
  /** Counts the verdicts that the reader has asked for since the step appeared. */
  readonly turn: number;
}

interface VerdictProps extends StepVerdictState {
  /** Whether the verdict stands in an option, whose mark shows the rest. Only a screen reader then says that. */
  readonly isInOption?: boolean;
}

const answerIdOf = ({ id }: Step): string => `answer-to-${id}`;

/** `lead` says which part of the answer the reason is about, if the screen does not show it. */
export function MissVerdict(props: VerdictProps & { readonly lead?: ComponentChildren }) {
  const { step, answer, mistake, turn, lead, isInOption = false } = props;
  const words = useNewVerdict(turn);
  const { why, change } = mistake ?? {};
  return (
    <div data-verdict="false" ref={words} aria-describedby={answer && answerIdOf(step)}>
      <p>
        <strong class={isInOption && why ? 'hidden-text' : undefined}>Not quite. </strong>
        {lead} {why && <Prose text={why} />}
        {!answer && change && <DiagramChange meaning={change.meaning} why={why} />}
        {!answer && <span class={why ? 'hidden-text' : undefined}> Try again, or show the answer.</span>}
      </p>
    </div>
  );
}

export function AnswerVerdict({ step, answer, turn, isInOption = false }: VerdictProps) {
  const { ask, why = '', after } = step;
  const isRight = answer?.isRight;
  // After a miss that has closed the question, the reason for the miss comes first.
  const words = useNewVerdict(isRight === false ? 0 : turn);
  const verdict = isRight === null ? 'shown' : 'true';
  return (
    <div id={answerIdOf(step)} data-verdict={isRight === false ? undefined : verdict} ref={words}>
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

function useNewVerdict(turn: number) {
  const words = useFocus<HTMLDivElement>(turn > 0 && turn);
  useEffect(() => (turn > 0 && words.current ? scrollToVerdict(words.current) : undefined), [turn]);
  return words;
}
