import type { VNode } from 'preact';
import { useId, useRef, useState } from 'preact/hooks';
import type { StepOption } from '#content/actions/action-rules.ts';
import { describeCorrectOptions } from '#content/actions/options.ts';
import { splitPrompt } from '#content/questions/split-prompt.ts';
import { RetryQuestion } from '#view/features/questions/retry-question.tsx';
import { Prose } from '#view/figures/prose.tsx';
import { OtherOptions } from '#view/ui/answers/other-options.tsx';
import { FooterAction } from '#view/ui/layout/study-footer.tsx';
import { useScrollAnchor } from '#view/ui/layout/use-scroll-anchor.ts';
import type { LessonModel } from '../lesson-model.ts';
import { getStepRecord } from '../lesson-state.ts';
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
export function ArticleQuestion({ id, prompt, options, model, ending }: ArticleQuestionProps): VNode {
  const { answer, misses = [] } = getStepRecord(model.state.value, id);
  const isOpen = answer === undefined;
  const { facts, question } = splitPrompt(prompt);
  const promptId = useId();
  const containerRef = useRef<HTMLDivElement>(null);
  const holdScrollPosition = useScrollAnchor();
  const [submissionCount, setSubmissionCount] = useState(0);
  /** Call this without `choice` to reveal the answer. */
  const submitAnswer = (choice?: string): void => {
    // A prediction's figure, which is above the question, is about to grow. Keep the question where it is on screen.
    holdScrollPosition(containerRef.current);
    setSubmissionCount(submissionCount + 1);
    const isRight = options.some((option) => option.id === choice && option.isRight);
    if (choice === undefined) model.showAnswer({ id });
    else model.answerStep({ id }, { choice, isRight }, options.length > 2);
  };
  const missedIds = answer ? [answer.choice] : misses;
  const miss = options.find((option) => option.id === missedIds.at(-1) && !option.isRight);
  const solution = describeCorrectOptions(options, 'or');
  const why = options.find(({ isRight }) => isRight)?.why;
  const feedback = { id, miss, answer: answer && { isRight: answer.isRight, solution, why, ending }, submissionCount };
  return (
    <ShortcutScope>
      <div class={styles.question} ref={containerRef} data-predicts={isOpen && ending !== undefined}>
        {facts && <Prose as="p" class="read" text={facts} />}
        <p class="ask">
          <Prose as="span" id={promptId} text={question} />
        </p>
        <RetryQuestion
          {...{ options, missedIds, feedback }}
          onTap={submitAnswer}
          labelledBy={promptId}
          Others={OtherOptions}
        />
        {isOpen && (
          <div class={styles.showAnswer}>
            <FooterAction describedBy={promptId} onClick={() => submitAnswer()}>
              Show answer
            </FooterAction>
          </div>
        )}
      </div>
    </ShortcutScope>
  );
}
