import type { ComponentType, VNode } from 'preact';
import type { StepOption } from '#content/actions/action-rules.ts';
import { Prose } from '#view/figures/prose.tsx';
import { AnswerButtons } from '#view/ui/answers/answer-buttons.tsx';
import type { AnswerOption } from '#view/ui/answers/option-row.tsx';
import { AnswerVerdict, MissVerdict, type QuestionFeedback } from './verdicts.tsx';

interface RetryQuestionProps {
  readonly options: readonly StepOption[];
  /** The wrong options that the learner has tried, oldest first. */
  readonly missedIds: readonly string[];
  readonly feedback: QuestionFeedback;
  /** Only called while the question is open. */
  readonly onTap: ((id: string) => void) | undefined;
  readonly labelledBy?: string;
  /** False if the caller renders the verdicts somewhere else. */
  readonly hasInlineVerdicts?: boolean;
  /** Renders the options that a closed question hides. It's a prop, so that the first page doesn't have to load it. */
  readonly Others?: ComponentType<{ readonly options: readonly AnswerOption[] }>;
}

/**
 * The options of a question that stays open after a miss, with each verdict inside the option that it's about. Once
 * the question is closed, only the correct option and the miss that closed it remain.
 */
export function RetryQuestion(props: RetryQuestionProps): VNode {
  const { options, missedIds, feedback, onTap, labelledBy, hasInlineVerdicts = true, Others } = props;
  const { miss, answer } = feedback;
  const renderVerdict = ({ id, isRight }: StepOption): VNode | undefined => {
    if (!hasInlineVerdicts) return undefined;
    if (isRight) return answer && <AnswerVerdict {...feedback} isInOption />;
    return miss && id === missedIds.at(-1) ? <MissVerdict {...feedback} isInOption /> : undefined;
  };
  const getMark = ({ id, isRight }: StepOption): boolean | undefined => {
    if (isRight) return answer && true;
    return missedIds.includes(id) ? false : undefined;
  };
  const hiddenOptions = options.filter((option) => answer && !option.isRight && !renderVerdict(option));
  const rows = options
    .filter((option) => !hiddenOptions.includes(option))
    .map((option) => ({ ...toAnswerOption(option), isRight: getMark(option), why: renderVerdict(option) }));
  return (
    <>
      <AnswerButtons options={rows} onTap={answer ? undefined : onTap} labelledBy={labelledBy} />
      {Others && <Others options={hiddenOptions.map(toAnswerOption)} />}
    </>
  );
}

const toAnswerOption = ({ id, text, why }: StepOption): AnswerOption => ({
  id,
  text: <Prose text={text} />,
  why: why && <Prose text={why} />,
});
