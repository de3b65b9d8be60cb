/** Finds the cards that a learner keeps forgetting, or got wrong despite being sure of the answer. */
import type { DeckCard } from '#content/compiled.ts';
import { getMajorRevision } from '#content/revision.ts';
import type { CardRow, CheckRow, MissedQuestion } from '#study/progress/projections/rows.ts';
import { isWeakCard } from './weak-card.ts';

export interface DifficultCard {
  readonly card: DeckCard;
  readonly row: CardRow;
}

const MAX_CARDS_TO_REVISIT = 3;

/**
 * Returns the cards that the learner was sure about but got wrong, followed by the weak cards (see `isWeakCard`).
 * Within each group, the most often missed come first. Cards are left out if they're suspended, or have had a major
 * revision since their last grade.
 */
export function listDifficultCards(
  cards: readonly DeckCard[],
  rows: ReadonlyMap<string, CardRow>,
): readonly DifficultCard[] {
  return cards
    .flatMap((card) => {
      const row = rows.get(card.id);
      if (!row || row.isSuspended || row.major < getMajorRevision(card)) return [];
      return (row.isSureAndWrong && row.isMissedOnLastDay) || isWeakCard(row) ? [{ card, row }] : [];
    })
    .sort(
      ({ row: a }, { row: b }) => Number(b.isSureAndWrong) - Number(a.isSureAndWrong) || b.missedDays - a.missedDays,
    );
}

/** Picks the first few cards from `listDifficultCards`, with at most one per lesson step (`paragraph`). */
export function pickCardsToRevisit(difficultCards: readonly DifficultCard[]): readonly DifficultCard[] {
  const pickedCards: DifficultCard[] = [];
  for (const candidate of difficultCards) {
    if (
      pickedCards.length < MAX_CARDS_TO_REVISIT &&
      pickedCards.every(({ card }) => card.paragraph !== candidate.card.paragraph)
    ) {
      pickedCards.push(candidate);
    }
  }
  return pickedCards;
}

/**
 * If the card needs revisiting because of a missed question, rather than a miss of the card itself, returns that
 * question.
 */
export function findMissedQuestionForCard(
  { card, isSureAndWrong, knownDay }: CardRow,
  checks: readonly CheckRow[],
  missedQuestions: readonly MissedQuestion[],
): Pick<MissedQuestion, 'item' | 'module'> | undefined {
  // Normally, that's the card's latest missed question, unless the card has been recalled on a later day.
  if (!isSureAndWrong) return missedQuestions.findLast((miss) => miss.card === card && miss.day >= knownDay);
  // For a confidently wrong card, it's the latest check answer that was both sure and wrong. `missedCards` has one
  // entry per wrong answer, so `index` counts only those.
  return checks
    .flatMap(({ module, answers, missedCards = [] }) =>
      answers
        .filter(({ isRight }) => !isRight)
        .flatMap(({ item, confidence }, index) =>
          confidence === 'sure' && missedCards[index] === card ? { item, module } : [],
        ),
    )
    .at(-1);
}
