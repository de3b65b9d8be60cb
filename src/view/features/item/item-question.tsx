import type { Ref } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { orderOptionsByPictureRows } from '#study/assessment/arrange-choices.ts';
import { getCorrectOptionIds } from '#study/assessment/kinds/options.ts';
import type { Item } from '#content/questions/item.ts';
import { Prose } from '#view/figures/prose.tsx';
import { formatSelectionHint } from '#view/ui/answers/checkbox-list.tsx';
import { scrollToFeedback } from '#view/ui/answers/scroll-to-feedback.ts';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { QuestionMenu } from '#view/features/cards/question-menu.tsx';
import type { SubmittedAnswer, OpenItem } from './open-item.ts';
import {
  describeAnswerAdvice,
  formatAnswerVerdict,
  describeCorrection,
  describeQuestionContext,
} from './answer-feedback.ts';
import { ChangedFact } from './changed-fact.tsx';
import { emptyAnswerDraft } from './answer-draft.ts';
import styles from './item.module.css';
import type { AnswerProps } from './item-renderer.ts';
import { getItemRenderer, draftToResponse } from './renderers.ts';
import { getDiagramAttribute, QuestionPicture } from './question-picture.tsx';
import { useRevealFooter } from './use-reveal-footer.ts';

interface AskedItemProps {
  readonly open: OpenItem;
  /** A line above the question. */
  readonly kicker?: string | undefined;
  /** Where the question stands, for a listener, if no kicker says so. */
  readonly position?: string | undefined;
  /** The id of a line elsewhere that a screen reader says after the question, and after the verdict. */
  readonly hintId?: string | undefined;
  /** Whether it was answered some time ago, so that the learner has to read the question before the verdict. */
  readonly isPast?: boolean;
  /** When the question comes back if it is missed, for example "tomorrow". Without it, nothing is promised. */
  readonly comesBack?: string | null | undefined;
  readonly onChange: AnswerProps<Item>['onChange'];
  readonly onSubmit?: AnswerProps<Item>['onSubmit'];
}

/** A question with the means to answer it. When it has been answered, it shows the verdict and the reasons. */
export function ItemQuestion({
  open: { item, shown, draft, given },
  comesBack = null,
  kicker,
  position,
  hintId,
  isPast,
  onChange,
  onSubmit,
}: AskedItemProps) {
  const id = useId();
  const question = useRef<HTMLHeadingElement>(null);
  const verdict = useRef<HTMLDivElement>(null);
  const isAnswered = given !== null;
  const isMissed = given?.isRight === false;
  // The focus moves before the next paint, because a screen reader stays silent once it has fallen to the document.
  useLayoutEffect(() => {
    if (isAnswered && !isPast) {
      verdict.current?.focus({ preventScroll: true });
      scrollToFeedback(verdict.current);
      return;
    }
    window.scrollTo(0, 0);
    moveFocus(question.current);
  }, [isAnswered]);
  useRevealFooter(!isAnswered && draft !== emptyAnswerDraft && draftToResponse(item, draft) ? draft : null);

  const { Answer, below } = getItemRenderer(item);
  const props: AnswerProps<Item> = {
    item,
    shown,
    draft,
    onChange,
    onSubmit,
    isAnswered,
    labelledBy: `${id}-answer`,
  };
  const isPointing = !isAnswered && orderOptionsByPictureRows(item) !== undefined;
  const heardAfterQuestion = [
    below && `${id}-sentence`,
    given && isPast ? `${id}-verdict` : `${id}-evidence`,
    `${id}-position`,
    hintId,
  ];
  return (
    <article class={`stack roomy ${styles.item}`} data-answered={isAnswered} data-kind={item.kind}>
      <div class={`stack ${styles.prompt}`}>
        {kicker !== undefined && (
          <p class={`kicker ${styles.above}`} id={`${id}-position`}>
            {kicker}
          </p>
        )}
        <h1
          class={styles.question}
          tabIndex={-1}
          ref={question}
          aria-describedby={heardAfterQuestion.filter(Boolean).join(' ')}
        >
          <QuestionWords item={item} />
        </h1>
        {below && (
          <p class={`read ${styles.sentence}`} id={`${id}-sentence`}>
            <below.Prompt {...props} />
          </p>
        )}
        <div
          class={`stack ${styles.above}`}
          data-diagram={getDiagramAttribute(item)}
          data-explains={isMissed && item.solution?.picture !== undefined}
        >
          <QuestionPicture {...props} />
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
      {given && (
        <div class={styles.feedback}>
          <Verdict {...{ item, draft, given, comesBack, hintId }} id={`${id}-verdict`} elementRef={verdict} />
          <QuestionMenu item={item} isMissed={isMissed} />
        </div>
      )}
      {isPointing ? <p class={styles.hint}>{pointingHint(item, draft.chosen)}</p> : <Answer {...props} />}
      {isMissed && item.twin && <ChangedFact twin={item.twin} />}
    </article>
  );
}

/** The facts belong to the heading, so that the focus carries them to a listener. */
const QuestionWords = ({ item }: { readonly item: Item }) => (
  <>
    {item.text && <Prose as="span" class={styles.facts} text={`${item.text} `} />}
    {getItemRenderer(item).below?.heading ?? <Prose text={item.prompt} />}
  </>
);

interface VerdictProps extends Pick<OpenItem, 'item' | 'draft'> {
  readonly comesBack: string | null;
  readonly given: SubmittedAnswer;
  readonly id: string;
  readonly hintId: string | undefined;
  readonly elementRef: Ref<HTMLDivElement>;
}

function Verdict({ item, draft, given, comesBack, id, hintId, elementRef }: VerdictProps) {
  return (
    <div
      class={styles.verdict}
      data-right={given.isRight}
      id={id}
      tabIndex={-1}
      ref={elementRef}
      aria-describedby={hintId}
    >
      <Icon name={given.isRight ? 'check' : 'cross'} />
      <p>
        <strong>{formatAnswerVerdict(given)}</strong>{' '}
        {!given.isRight && <span class="hidden-text">{correctionOf(item, draft)}</span>}
        {describeAnswerAdvice(given, comesBack)}
      </p>
      {item.solution?.text && <Prose as="p" class={styles.solution} text={item.solution.text} />}
    </div>
  );
}

function correctionOf(item: Item, draft: OpenItem['draft']): string {
  const { rightAnswer, reasons } = getItemRenderer(item);
  const { mistakes = [], corrections = [] } = reasons?.(item, draft) ?? {};
  // A solution is heard with the verdict anyway, and it explains the right answer.
  return describeCorrection(rightAnswer?.(item) ?? [], {
    mistakes,
    corrections: item.solution?.text ? [] : corrections,
  });
}

const pointingHint = (item: Item, chosen: readonly string[]): string =>
  item.kind === 'multiple'
    ? `Tap the rows in the diagram. ${formatSelectionHint(getCorrectOptionIds(item.options).length, chosen)}`
    : 'Tap a row in the diagram.';
