import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { buildCardSides } from '#content/own-cards/own-card-sides.ts';
import { Prose } from '#view/figures/prose.tsx';
import type { CardWording } from '#study/cards/study-card.ts';
import { renderHiddenBlank } from '#view/ui/text/markup.tsx';
import { moveFocus } from '#view/ui/layout/focus.ts';
import styles from './card-face.module.css';
import { CardFigure } from './card-figure.tsx';
import { OwnCardSide } from './own-card-side.tsx';

interface CardFaceProps {
  /** A course card's wording, or an own card. Only an own card has `text`. */
  readonly card: CardWording;
  /** Whether the answer has been revealed. */
  readonly isShown: boolean;
  /** Moves the focus to the question, and then to the answer when it appears, so that a screen reader reads each. */
  readonly takesFocus?: boolean;
  /** The card's position, such as "Card 14 of 18". A screen reader reads it after the question. */
  readonly position?: string;
}

/** Shows a card's prompt and, once `isShown`, its answer. In a cloze card, the answer fills the blank. */
export function CardFace({ card, isShown, takesFocus = false, position }: CardFaceProps) {
  const focusTarget = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => {
    if (!takesFocus) return;
    moveFocus(focusTarget.current);
    // If the last card left the page scrolled down, return to the top. If a long question has pushed the focused text
    // into the lower half of the viewport or beyond, scroll to it. Leave an answer that starts in the top half, however
    // long it is, so that its question stays in view.
    const top = focusTarget.current?.getBoundingClientRect().top ?? 0;
    if (top < 0 && !isShown) scrollTo(0, 0);
    else if (top < 0 || top > innerHeight / 2) focusTarget.current?.scrollIntoView({ block: 'nearest' });
  }, [isShown]);
  const answerContent = isShown && renderCardAnswer(card);
  const note = isShown && 'note' in card && card.note;
  // In a cloze card, the focus stays on the prompt, because that's where the answer appears.
  const isAnswerFocused = answerContent && !('text' in card && buildCardSides(card, true).hasCloze);
  const hasFigure = 'figureId' in card && card.figureId !== undefined;
  const screenReaderHint = isShown ? hasFigure && 'A diagram follows.' : position;
  const id = useId();
  const describedByIds = [
    answerContent && !isAnswerFocused && `${id}-answer`,
    note && `${id}-note`,
    screenReaderHint && `${id}-hint`,
  ];
  const focusProps = {
    ref: focusTarget,
    tabIndex: -1,
    'aria-describedby': describedByIds.filter(Boolean).join(' ') || undefined,
  };
  return (
    <div class={`stack ${styles.face}`}>
      {/* The key forces a new element, because a screen reader only reads the filled-in cloze if the focus moves. */}
      <p key={isShown} class={styles.prompt} {...(!isAnswerFocused && focusProps)}>
        <CardPrompt card={card} isShown={isShown} />
      </p>
      {(answerContent || note) && <hr />}
      {answerContent && (
        <p class={styles.answer} id={`${id}-answer`} {...(isAnswerFocused && focusProps)}>
          {answerContent}
        </p>
      )}
      <CardFigure card={card} isShown={isShown} scrolls={takesFocus} />
      {note && (
        <p class={styles.note} id={`${id}-note`}>
          <Prose text={note} />
        </p>
      )}
      {screenReaderHint && (
        <p id={`${id}-hint`} hidden>
          {screenReaderHint}
        </p>
      )}
    </div>
  );
}

/** Renders a card's question as inline content. */
export function CardPrompt({ card, isShown }: Pick<CardFaceProps, 'card' | 'isShown'>) {
  if ('text' in card) return <OwnCardSide segments={buildCardSides(card, isShown).prompt} isShown={isShown} />;
  return isShown ? <Prose text={card.prompt} /> : <Prose text={card.prompt} blank={renderHiddenBlank} />;
}

/** Returns `null` if the card has no separate answer, which is optional for a cloze card. */
export function renderCardAnswer(card: CardWording) {
  if (!('text' in card)) return card.answer ? <Prose text={card.answer} /> : null;
  const { answer } = buildCardSides(card, true);
  return answer.length > 0 ? <OwnCardSide segments={answer} isShown /> : null;
}
