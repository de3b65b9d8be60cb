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

interface QuestionProps {
  /** The ID that the answer is stored under. */
  readonly id: string;
  readonly prompt: string;
  readonly options: readonly StepOption[];
  readonly model: LessonModel;
  /** For a prediction, tells a screen reader how the run ends. */
  readonly ending?: string;
}

/** The opening question or a prediction. As in a step, a miss gets another try, unless only one option is left. */
export function ArticleQuestion(props: QuestionProps): VNode {
  const { id, prompt, options, model, ending } = props;
  const record = getStepRecord(model.state.value, id);
  const isOpen = record.answer === undefined;
  const { facts, question } = splitPrompt(prompt);
  const promptId = useId();
  const box = useRef<HTMLDivElement>(null);
  const hold = useScrollAnchor();
  const [turn, setTurn] = useState(0);
  const answer = (choice?: string): void => {
    // The figure above is about to grow.
    hold(box.current);
    setTurn(turn + 1);
    const isRight = options.some((option) => option.id === choice && option.isRight);
    if (choice === undefined) model.showAnswer({ id });
    else model.answerStep({ id }, { choice, isRight }, options.length > 2);
  };
  const rows = rowsOf(props, record, turn);
  const folded = options.filter((option) => !rows.some((row) => row.id === option.id));
  return (
    <ShortcutScope>
      <div class={styles.question} ref={box} data-predicts={isOpen && ending !== undefined}>
        {facts && <Prose as="p" class="read" text={facts} />}
        <p class="ask">
          <Prose as="span" id={promptId} text={question} />
        </p>
        <AnswerButtons labelledBy={promptId} options={rows} onTap={isOpen ? answer : undefined} />
        {isOpen && (
          <div class={styles.showAnswer}>
            <FooterAction describedBy={promptId} onClick={() => answer()}>
              Show answer
            </FooterAction>
          </div>
        )}
        <OtherOptions options={folded.map(rendered)} />
      </div>
    </ShortcutScope>
  );
}

const rendered = ({ id, text, why }: StepOption): AnswerOption => ({
  id,
  text: <Prose text={text} />,
  why: why && <Prose text={why} />,
});

/** A closed question keeps only the right option, and the miss that closed it. */
function rowsOf({ options, ending = '' }: QuestionProps, record: StepRecord, turn: number): readonly AnswerOption[] {
  const { answer, misses = [] } = record;
  const latest = options.find(({ id }) => id === (answer ? answer.choice : misses.at(-1)));
  const missed = latest?.isRight ? undefined : latest;
  const solution = `The answer is: ${describeCorrectOptions(options, 'or')}`;
  return options.flatMap((option): readonly AnswerOption[] => {
    const row = rendered(option);
    const judged = (isRight: boolean, words: Omit<VerdictProps, 'children'>): readonly AnswerOption[] => [
      { ...row, isRight, why: <Verdict {...words}>{row.why}</Verdict> },
    ];
    if (option === missed) {
      return judged(false, {
        turn,
        before: 'Not quite.',
        after: answer ? `${solution} ${ending}` : 'Try again, or show the answer.',
      });
    }
    if (!answer) return [{ ...row, why: undefined, isRight: misses.includes(option.id) ? false : undefined }];
    if (!option.isRight) return [];
    if (missed) return [{ ...row, isRight: true }];
    return judged(true, { turn, before: answer.isRight ? 'Correct.' : solution, after: ending });
  });
}

interface VerdictProps {
  /** Counts the answers since the page opened, so that only a new verdict takes the focus. */
  readonly turn: number;
  /** What a screen reader says around the reason, because it can't see the marks or the figure. */
  readonly before: string;
  readonly after: string;
  readonly children: ComponentChildren;
}

function Verdict({ turn, before, after, children }: VerdictProps): VNode {
  const words = useFocus<HTMLDivElement>(turn > 0 && turn);
  useEffect(() => {
    if (turn > 0) bringIntoView(words.current, 'nearest');
  }, [turn]);
  return (
    <div class={styles.verdict} ref={words} data-verdict="">
      <p>
        <span class="hidden-text">{markupToPlainText(before)} </span>
        {children}
        <span class="hidden-text"> {markupToPlainText(after)}</span>
      </p>
    </div>
  );
}
