import type { ComponentChildren, VNode } from 'preact';
import { useEffect, useId, useRef, useState } from 'preact/hooks';
import type { StepOption } from '#content/actions/action-rules.ts';
import { describeCorrectOptions } from '#content/actions/options.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { splitPrompt } from '#content/questions/split-prompt.ts';
import { Prose } from '#view/figures/prose.tsx';
import type { AnswerOption } from '#view/ui/answers/option-row.tsx';
import { OtherOptions } from '#view/ui/answers/other-options.tsx';
import { AnswerButtons } from '#view/ui/answers/answer-buttons.tsx';
import { bringIntoView } from '#view/ui/layout/bring-into-view.ts';
import { useFocus } from '#view/ui/layout/focus.ts';
import { FooterAction } from '#view/ui/layout/study-footer.tsx';
import { useScrollAnchor } from '#view/ui/layout/use-scroll-anchor.ts';
import type { LessonModel } from '../lesson-model.ts';
import { getStepRecord, type StepRecord } from '../lesson-state.ts';
import styles from './article.module.css';
import { ShortcutScope } from './shortcut-scope.tsx';

interface ArticleQuestionProps {
  /** The ID that the answer is stored under. */
  readonly id: string;
  readonly prompt: string;
  readonly options: readonly StepOption[];
  readonly model: LessonModel;
  /** For a prediction, tells a screen reader how the run ends. */
  readonly ending?: string;
}

/**
 * The opening question or a prediction. As in a step, the reader gets another try after a miss, unless there are only
 * two options.
 */
export function ArticleQuestion(props: ArticleQuestionProps): VNode {
  const { id, prompt, options, model, ending } = props;
  const record = getStepRecord(model.state.value, id);
  const isOpen = record.answer === undefined;
  const { facts, question } = splitPrompt(prompt);
  const promptId = useId();
  const containerRef = useRef<HTMLDivElement>(null);
  const holdScrollPosition = useScrollAnchor();
  const [answerCount, setAnswerCount] = useState(0);
  /** Call this without `choice` to reveal the answer. */
  const submitAnswer = (choice?: string): void => {
    // A prediction's figure, which is above the question, is about to grow. Keep the question where it is on screen.
    holdScrollPosition(containerRef.current);
    setAnswerCount(answerCount + 1);
    const isRight = options.some((option) => option.id === choice && option.isRight);
    if (choice === undefined) model.showAnswer({ id });
    else model.answerStep({ id }, { choice, isRight }, options.length > 2);
  };
  const rows = buildOptionRows(props, record, answerCount);
  const collapsedOptions = options.filter((option) => !rows.some((row) => row.id === option.id));
  return (
    <ShortcutScope>
      <div class={styles.question} ref={containerRef} data-predicts={isOpen && ending !== undefined}>
        {facts && <Prose as="p" class="read" text={facts} />}
        <p class="ask">
          <Prose as="span" id={promptId} text={question} />
        </p>
        <AnswerButtons labelledBy={promptId} options={rows} onTap={isOpen ? submitAnswer : undefined} />
        {isOpen && (
          <div class={styles.showAnswer}>
            <FooterAction describedBy={promptId} onClick={() => submitAnswer()}>
              Show answer
            </FooterAction>
          </div>
        )}
        <OtherOptions options={collapsedOptions.map(toAnswerOption)} />
      </div>
    </ShortcutScope>
  );
}

const toAnswerOption = ({ id, text, why }: StepOption): AnswerOption => ({
  id,
  text: <Prose text={text} />,
  why: why && <Prose text={why} />,
});

/**
 * Returns the options to display. While the question is open, that's all of them, with the misses marked. Once it's
 * closed, it's only the correct options and, if the final answer was wrong, that choice.
 */
function buildOptionRows(
  { options, ending = '' }: ArticleQuestionProps,
  record: StepRecord,
  answerCount: number,
): readonly AnswerOption[] {
  const { answer, misses = [] } = record;
  const lastChoice = options.find(({ id }) => id === (answer ? answer.choice : misses.at(-1)));
  const missedOption = lastChoice?.isRight ? undefined : lastChoice;
  const solution = `The answer is: ${describeCorrectOptions(options, 'or')}`;
  return options.flatMap((option): readonly AnswerOption[] => {
    const row = toAnswerOption(option);
    const addVerdict = (isRight: boolean, verdictProps: Omit<VerdictProps, 'children'>): readonly AnswerOption[] => [
      { ...row, isRight, why: <Verdict {...verdictProps}>{row.why}</Verdict> },
    ];
    if (option === missedOption) {
      return addVerdict(false, {
        answerCount,
        before: 'Not quite.',
        after: answer ? `${solution} ${ending}` : 'Try again, or show the answer.',
      });
    }
    if (!answer) return [{ ...row, why: undefined, isRight: misses.includes(option.id) ? false : undefined }];
    if (!option.isRight) return [];
    if (missedOption) return [{ ...row, isRight: true }];
    return addVerdict(true, { answerCount, before: answer.isRight ? 'Correct.' : solution, after: ending });
  });
}

interface VerdictProps {
  /**
   * The number of answers since the page opened. It's 0 for a restored answer, whose verdict mustn't take the focus.
   */
  readonly answerCount: number;
  /** Screen-reader text that goes before and after the explanation, in place of the visual marks and the figure. */
  readonly before: string;
  readonly after: string;
  readonly children: ComponentChildren;
}

function Verdict({ answerCount, before, after, children }: VerdictProps): VNode {
  const verdictRef = useFocus<HTMLDivElement>(answerCount > 0 && answerCount);
  useEffect(() => {
    if (answerCount > 0) bringIntoView(verdictRef.current, 'nearest');
  }, [answerCount]);
  return (
    <div class={styles.verdict} ref={verdictRef} data-verdict="">
      <p>
        <span class="hidden-text">{markupToPlainText(before)} </span>
        {children}
        <span class="hidden-text"> {markupToPlainText(after)}</span>
      </p>
    </div>
  );
}
