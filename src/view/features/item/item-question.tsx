import type { Ref } from 'preact';
import { useId, useLayoutEffect, useRef, useEffect } from 'preact/hooks';
import { orderOptionsByPictureRows } from '#study/assessment/arrange-choices.ts';
import { getCorrectOptionIds } from '#study/assessment/kinds/options.ts';
import type { Item } from '#content/questions/item.ts';
import { Prose } from '#view/figures/prose.tsx';
import { formatSelectionHint } from '#view/ui/answers/checkbox-list.tsx';
import { scrollToFeedback } from '#view/ui/answers/scroll-to-feedback.ts';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { QuestionMenu } from '#view/features/card-editor/question-menu.tsx';
import type { SubmittedAnswer, OpenItem } from './open-item.ts';
import {
  describeAnswerAdvice,
  formatAnswerVerdict,
  describeCorrection,
  describeQuestionContext,
} from './answer-feedback.ts';
import { ChangedFact } from './changed-fact.tsx';
import { emptyAnswerDraft, type AnswerDraft } from './answer-draft.ts';
import styles from './item.module.css';
import type { AnswerProps } from './item-renderer.ts';
import { getItemRenderer, draftToResponse } from './renderers.ts';
import { getDiagramAttribute, QuestionPicture } from './question-picture.tsx';

interface ItemQuestionProps {
  readonly openItem: OpenItem;
  /** A small heading above the question. */
  readonly kicker?: string | undefined;
  /** The question's position, such as "Question 3 of 10", for screen readers. It's only used if there's no kicker. */
  readonly position?: string | undefined;
  /** The ID of an element elsewhere that a screen reader reads after the question, and again after the verdict. */
  readonly hintId?: string | undefined;
  /**
   * True if the question was answered earlier. The focus then goes to the question rather than the verdict, so that the
   * learner reads it again first.
   */
  readonly wasAnsweredEarlier?: boolean;
  /** When the question comes back if it's missed, for example "tomorrow". If omitted, the feedback doesn't say. */
  readonly returnTimeText?: string | null | undefined;
  readonly onChange: AnswerProps<Item>['onChange'];
  readonly onSubmit?: AnswerProps<Item>['onSubmit'];
}

/**
 * Shows a question and its answer controls. Once it's answered, it also shows the verdict ("Correct." or "Not quite.")
 * and the explanations.
 */
export function ItemQuestion({
  openItem: { item, shown: arrangedChoices, draft, given: submittedAnswer },
  returnTimeText = null,
  kicker,
  position,
  hintId,
  wasAnsweredEarlier,
  onChange,
  onSubmit,
}: ItemQuestionProps) {
  const id = useId();
  const questionRef = useRef<HTMLHeadingElement>(null);
  const verdictRef = useRef<HTMLDivElement>(null);
  const isAnswered = submittedAnswer !== null;
  const isMissed = submittedAnswer?.isRight === false;
  // Move the focus before the next paint, because a screen reader stays silent once the focus has fallen to the body.
  useLayoutEffect(() => {
    if (isAnswered && !wasAnsweredEarlier) {
      verdictRef.current?.focus({ preventScroll: true });
      scrollToFeedback(verdictRef.current);
      return;
    }
    window.scrollTo(0, 0);
    moveFocus(questionRef.current);
  }, [isAnswered]);
  // Reveal the submit buttons once the learner has entered a complete answer.
  useRevealFooter(!isAnswered && draft !== emptyAnswerDraft && draftToResponse(item, draft) ? draft : null);

  const { Answer, separatePrompt } = getItemRenderer(item);
  const answerProps: AnswerProps<Item> = {
    item,
    shown: arrangedChoices,
    draft,
    onChange,
    onSubmit,
    isAnswered,
    labelledBy: `${id}-answer`,
  };
  // If the options are just the diagram's rows, the learner taps those, and the option list is hidden until they've
  // answered.
  const shouldTapRows = !isAnswered && orderOptionsByPictureRows(item) !== undefined;
  const describedByIds = [
    separatePrompt && `${id}-sentence`,
    submittedAnswer && wasAnsweredEarlier ? `${id}-verdict` : `${id}-evidence`,
    `${id}-position`,
    hintId,
  ];
  return (
    <article class={`stack roomy ${styles.item}`} data-answered={isAnswered} data-kind={item.kind}>
      <div class={`stack ${styles.prompt}`}>
        {kicker !== undefined && (
          <p class="kicker" id={`${id}-position`}>
            {kicker}
          </p>
        )}
        <h1
          class={styles.question}
          tabIndex={-1}
          ref={questionRef}
          aria-describedby={describedByIds.filter(Boolean).join(' ')}
        >
          <QuestionHeadingText item={item} />
        </h1>
        {separatePrompt && (
          <p class={`read ${styles.sentence}`} id={`${id}-sentence`}>
            <separatePrompt.Prompt {...answerProps} />
          </p>
        )}
        <div class={`stack ${styles.diagram}`} data-diagram={getDiagramAttribute(item)}>
          <QuestionPicture {...answerProps} />
        </div>
      </div>
      <span hidden id={`${id}-evidence`}>
        {describeQuestionContext(item)}
      </span>
      {kicker === undefined && (
        <span hidden id={`${id}-position`}>
          {position}
        </span>
      )}
      <span hidden id={`${id}-answer`}>
        Your answer
      </span>
      {submittedAnswer && (
        <div class={styles.feedback}>
          <Verdict
            {...{ item, draft, given: submittedAnswer, returnTimeText, hintId }}
            id={`${id}-verdict`}
            elementRef={verdictRef}
          />
          <QuestionMenu item={item} isMissed={isMissed} />
        </div>
      )}
      {shouldTapRows ? <p class={styles.hint}>{formatRowTapHint(item, draft.chosen)}</p> : <Answer {...answerProps} />}
      {isMissed && item.twin && <ChangedFact twin={item.twin} />}
    </article>
  );
}

/** The facts (`item.text`) are part of the heading, so that a screen reader reads them when it gets the focus. */
const QuestionHeadingText = ({ item }: { readonly item: Item }) => (
  <>
    {item.text && <Prose as="span" class={styles.facts} text={`${item.text} `} />}
    {getItemRenderer(item).separatePrompt?.heading ?? <Prose text={item.prompt} />}
  </>
);

interface VerdictProps extends Pick<OpenItem, 'item' | 'draft'> {
  readonly returnTimeText: string | null;
  readonly given: SubmittedAnswer;
  readonly id: string;
  readonly hintId: string | undefined;
  readonly elementRef: Ref<HTMLDivElement>;
}

function Verdict({ item, draft, given: submittedAnswer, returnTimeText, id, hintId, elementRef }: VerdictProps) {
  return (
    <div
      class={styles.verdict}
      data-right={submittedAnswer.isRight}
      id={id}
      tabIndex={-1}
      ref={elementRef}
      aria-describedby={hintId}
    >
      <Icon name={submittedAnswer.isRight ? 'check' : 'cross'} />
      <p>
        <strong>{formatAnswerVerdict(submittedAnswer)}</strong>{' '}
        {!submittedAnswer.isRight && <span class="hidden-text">{describeWrongAnswer(item, draft)}</span>}
        {describeAnswerAdvice(submittedAnswer, returnTimeText)}
      </p>
      {item.solution?.text && <Prose as="p" class={styles.solution} text={item.solution.text} />}
    </div>
  );
}

/** Returns the explanation of a wrong answer that only screen readers get. */
function describeWrongAnswer(item: Item, draft: OpenItem['draft']): string {
  const { getCorrectAnswer, reasons } = getItemRenderer(item);
  const { mistakes = [], corrections = [] } = reasons?.(item, draft) ?? {};
  // If there's a solution, it's read out with the verdict and already explains the correct answer.
  return describeCorrection(getCorrectAnswer?.(item) ?? [], {
    mistakes,
    corrections: item.solution?.text ? [] : corrections,
  });
}

const formatRowTapHint = (item: Item, chosen: readonly string[]): string =>
  item.kind === 'multiple'
    ? `Tap the rows in the diagram. ${formatSelectionHint(getCorrectOptionIds(item.options).length, chosen)}`
    : 'Tap a row in the diagram.';

/** Scrolling is delayed by this long, so that the second tap of a double tap can't land on a button. */
const SCROLL_DELAY_MS = 500;

/**
 * After a long question, the submit buttons may be cut off by the bottom of the viewport. This scrolls them into view
 * after each change to `answer`, but only if the footer's top edge is already visible. Pass `null` while there's
 * nothing to submit.
 */
export function useRevealFooter(answer: AnswerDraft | null): void {
  useEffect(() => {
    const timer = answer ? setTimeout(scrollFooterIntoView, SCROLL_DELAY_MS) : undefined;
    return () => clearTimeout(timer);
  }, [answer]);
}

function scrollFooterIntoView(): void {
  const footer = document.querySelector('[data-foot]')?.getBoundingClientRect();
  if (footer && footer.top <= innerHeight && footer.bottom > innerHeight) scrollBy(0, footer.bottom - innerHeight);
}
