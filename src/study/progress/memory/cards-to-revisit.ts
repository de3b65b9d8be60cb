/** Finds the ideas that a learner keeps forgetting, or got wrong while sure. */
import type { DeckCard } from '#content/compiled.ts';
import { getMajorRevision } from '#content/revision.ts';
import type { CardRow, CheckRow, MissedQuestion } from '#study/progress/projections/rows.ts';
import { isWeakCard } from './weak-card.ts';

export interface DifficultCard {
  readonly card: DeckCard;
  readonly row: CardRow;
}

const MOST_LOOKS = 3;

/** First the cards that were wrong while sure, and then the weak ones that were missed most often. */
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
      ({ row: one }, { row: other }) =>
        Number(other.isSureAndWrong) - Number(one.isSureAndWrong) || other.missedDays - one.missedDays,
    );
}

/** The first few of the `troubleCards`, with one for each step. */
export function pickCardsToRevisit(missed: readonly DifficultCard[]): readonly DifficultCard[] {
  const looks: DifficultCard[] = [];
  for (const look of missed) {
    if (looks.length < MOST_LOOKS && looks.every(({ card }) => card.paragraph !== look.card.paragraph)) {
      looks.push(look);
    }
  }
  return looks;
}

/** The question that was asked in the card's place, if a miss of that has made it worth another look. */
export function findMissedQuestionForCard(
  { card, isSureAndWrong, knownDay }: CardRow,
  checks: readonly CheckRow[],
  missed: readonly MissedQuestion[],
): Pick<MissedQuestion, 'item' | 'module'> | undefined {
  if (!isSureAndWrong) return missed.findLast((each) => each.card === card && each.day >= knownDay);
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
