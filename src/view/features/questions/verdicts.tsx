/** The feedback on a question that allows another try. A new verdict takes the focus and scrolls into view. */
import type { ComponentChildren, VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import { markupToPlainText } from '#content/text/markup.ts';
import { Prose } from '#view/figures/prose.tsx';
import { bringIntoView } from '#view/ui/layout/bring-into-view.ts';
import { useFocus } from '#view/ui/layout/focus.ts';

export interface QuestionFeedback {
  /** The question's ID, which is unique on its page. */
  readonly id: string;
  /** The feedback on the latest wrong answer, until the correct answer is found or revealed. */
  readonly miss: Explanation | undefined;
  /** `undefined` while the question is open. */
  readonly answer: AnswerExplanation | undefined;
  /** How many times the learner has submitted or revealed an answer. While it's 0, no verdict takes the focus. */
  readonly submissionCount: number;
  /** Replaces the usual scrolling, and returns a function that cleans up after it. */
  readonly scrollToVerdict?: (verdict: HTMLElement) => () => void;
}

interface Explanation {
  readonly why?: string | undefined;
  /** What the diagram has changed to, for screen readers. */
  readonly diagram?: string | undefined;
}

interface AnswerExplanation extends Explanation {
  /** `null` if the answer was revealed, and `false` if a miss closed the question. */
  readonly isRight: boolean | null;
  /** The correct answer, as markup. */
  readonly solution: string;
  /** A last sentence for screen readers, such as how a predicted run ends. */
  readonly ending?: string | undefined;
}

interface VerdictProps extends QuestionFeedback {
  /** An option already shows whether it's correct, so inside one, only screen readers get that part of the verdict. */
  readonly isInOption?: boolean;
}

/** `lead` says which part of the wrong answer the feedback is about, if that isn't clear on screen. */
export function MissVerdict(props: VerdictProps & { readonly lead?: ComponentChildren }): VNode {
  const { id, miss, answer, lead, isInOption = false } = props;
  const verdictRef = useVerdictFocus(props);
  const why = miss?.why;
  return (
    <div data-verdict="false" ref={verdictRef} aria-describedby={answer && getAnswerElementId(id)}>
      <p>
        <strong class={isInOption && why ? 'hidden-text' : undefined}>Not quite. </strong>
        {lead && <>{lead} </>}
        {why && <Prose text={why} />}
        {!answer && <DiagramChange {...miss} />}
        {!answer && <span class={why ? 'hidden-text' : undefined}> Try again, or show the answer.</span>}
      </p>
    </div>
  );
}

/**
 * Explains the correct answer and, unless the learner got it right, says what it is. `isHeadline` makes that sentence
 * bold, and quotes the answer.
 */
export function AnswerVerdict(props: VerdictProps & { readonly isHeadline?: boolean }): VNode {
  const { id, answer, isInOption = false, isHeadline = false } = props;
  const { isRight, solution, why = '', ending } = answer ?? {};
  // If a miss closed the question, the feedback on that miss takes the focus instead.
  const verdictRef = useVerdictFocus(isRight === false ? { submissionCount: 0 } : props);
  const verdict = isRight === null ? 'shown' : 'true';
  const solutionText = isHeadline ? `The answer is “${solution}”.` : `The answer is: ${solution}`;
  const opening = isRight ? 'Correct.' : solutionText;
  return (
    <div id={getAnswerElementId(id)} data-verdict={isRight === false ? undefined : verdict} ref={verdictRef}>
      <p>
        {isInOption ? (
          <span class="hidden-text">{markupToPlainText(opening)}</span>
        ) : (
          <Prose as={isRight || isHeadline ? 'strong' : 'span'} text={opening} />
        )}{' '}
        <Prose text={why} />
        <DiagramChange {...answer} />
        {ending && <span class="hidden-text"> {markupToPlainText(ending)}</span>}
      </p>
    </div>
  );
}

const getAnswerElementId = (questionId: string): string => `answer-to-${questionId}`;

/** Tells a screen reader how the diagram changed, unless the explanation has just said the same thing. */
function DiagramChange({ diagram = '', why = '' }: Explanation): VNode | null {
  if (why.toLowerCase().includes(diagram.toLowerCase())) return null;
  return <span class="hidden-text"> The diagram now shows: {diagram}</span>;
}

function useVerdictFocus({
  submissionCount,
  scrollToVerdict,
}: Pick<QuestionFeedback, 'submissionCount' | 'scrollToVerdict'>) {
  const verdictRef = useFocus<HTMLDivElement>(submissionCount > 0 && submissionCount);
  useEffect(() => {
    if (submissionCount === 0 || !verdictRef.current) return undefined;
    return scrollToVerdict ? scrollToVerdict(verdictRef.current) : bringIntoView(verdictRef.current, 'nearest');
  }, [submissionCount]);
  return verdictRef;
}
