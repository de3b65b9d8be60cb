import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { buildCardSides } from '#content/own-cards/own-card-sides.ts';
import { Prose } from '#view/figures/prose.tsx';
import type { CardWording } from '#device/services/cards/study-card.ts';
import { renderHiddenBlank } from '#view/ui/text/markup.tsx';
import { moveFocus } from '#view/ui/layout/focus.ts';
import styles from './card-face.module.css';
import { CardFigure } from './card-figure.tsx';
import { OwnCardSide } from './own-card-side.tsx';

interface CardFaceProps {
  readonly card: CardWording;
  readonly isShown: boolean;
  /** Moves the focus to the question, and to the answer when it appears, so that a screen reader says each. */
  readonly takesFocus?: boolean;
  /** Where the card stands, such as "Card 14 of 18". A screen reader says it after the question. */
  readonly position?: string;
}

/** Shows a card's prompt and, once `isShown`, its answer. In a cloze card, the answer fills the blank. */
export function CardFace({ card, isShown, takesFocus = false, position }: CardFaceProps) {
  const spoken = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => {
    if (!takesFocus) return;
    moveFocus(spoken.current);
    // A long question can push its answer below the window, and leave the page scrolled for the next card. An answer that
    // begins in the upper half stays, however long it is, so that its question remains in view.
    const top = spoken.current?.getBoundingClientRect().top ?? 0;
    if (top < 0 && !isShown) scrollTo(0, 0);
    else if (top < 0 || top > innerHeight / 2) spoken.current?.scrollIntoView({ block: 'nearest' });
  }, [isShown]);
  const answer = isShown && answerOf(card);
  const note = isShown && 'note' in card && card.note;
  const isAnswerSpoken = answer && !('text' in card && buildCardSides(card, true).hasGap);
  const hasFigure = 'figureId' in card && card.figureId !== undefined;
  const hint = isShown ? hasFigure && 'A diagram follows.' : position;
  const id = useId();
  const saidAfter = [answer && !isAnswerSpoken && `${id}-answer`, note && `${id}-note`, hint && `${id}-hint`];
  const focusable = {
    ref: spoken,
    tabIndex: -1,
    'aria-describedby': saidAfter.filter(Boolean).join(' ') || undefined,
  };
  return (
    <div class={`stack ${styles.face}`}>
      {/* A screen reader only speaks a filled gap if the focus moves to a new element. */}
      <p key={isShown} class={styles.prompt} {...(!isAnswerSpoken && focusable)}>
        <CardPrompt card={card} isShown={isShown} />
      </p>
      {(answer || note) && <hr />}
      {answer && (
        <p class={styles.answer} id={`${id}-answer`} {...(isAnswerSpoken && focusable)}>
          {answer}
        </p>
      )}
      <CardFigure card={card} isShown={isShown} scrolls={takesFocus} />
      {note && (
        <p class={styles.note} id={`${id}-note`}>
          <Prose text={note} />
        </p>
      )}
      {hint && (
        <p id={`${id}-hint`} hidden>
          {hint}
        </p>
      )}
    </div>
  );
}

/** The question of a card, inline. */
export function CardPrompt({ card, isShown }: Pick<CardFaceProps, 'card' | 'isShown'>) {
  if ('text' in card) return <OwnCardSide segments={buildCardSides(card, isShown).prompt} isShown={isShown} />;
  return isShown ? <Prose text={card.prompt} /> : <Prose text={card.prompt} blank={renderHiddenBlank} />;
}

function answerOf(card: CardWording) {
  if (!('text' in card)) return card.answer ? <Prose text={card.answer} /> : null;
  const { answer } = buildCardSides(card, true);
  return answer.length > 0 ? <OwnCardSide segments={answer} isShown /> : null;
}
