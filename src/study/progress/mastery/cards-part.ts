import type { DeckCard } from '#content/compiled.ts';
import { getMajorRevision } from '#content/revision.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { countDaysSinceGrade } from '#study/scheduling/card-schedule.ts';
import { selectMeasuredCards } from '#study/scheduling/concept-memory.ts';
import { recallProbability } from '#study/scheduling/forgetting-curve.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';

export interface CardsPart {
  readonly kind: 'cards';
  readonly isStarted: boolean;
  readonly isDone: boolean;
  /** The number of the concept's main cards, leaving out suspended ones. */
  readonly cardCount: number;
  /** How many of them the learner has seen. */
  readonly seenCount: number;
  readonly rememberedCount: number;
  /** How many have to be remembered for the part to be done. */
  readonly neededCount: number;
}

/** Why a card does or doesn't count. `seenOnce` means that it hasn't come up since the day it was first seen. */
export type CardRecall = 'remembered' | 'new' | 'seenOnce' | 'missed' | 'faded';

/** The share of a concept's cards that must be remembered. */
export const REMEMBERED_SHARE = { count: 3, outOf: 4 };
/** An overdue card stops counting once its estimated chance of recall falls below this. */
const MIN_RECALL_PROBABILITY = 0.75;

export function getCardRecall(card: DeckCard, row: CardRow | undefined, today: StudyDay): CardRecall {
  if (!row?.memory || row.major < getMajorRevision(card)) return 'new';
  if (row.isMissedOnLastDay) return 'missed';
  // `firstOfDay` has an entry for each day on which the card was graded, even if a clock was wrong.
  if (row.firstOfDay.length < 2) return 'seenOnce';
  // A shaky card can dip below the floor before it's due. That mustn't cost a learner who does every review.
  if (row.dueDay !== null && row.dueDay >= today) return 'remembered';
  const probability = recallProbability(row.memory, countDaysSinceGrade(row, today));
  return probability < MIN_RECALL_PROBABILITY ? 'faded' : 'remembered';
}

/** `conceptCards` are all the cards that belong to the key concept, including optional ones. */
export function computeCardsPart(
  conceptCards: readonly DeckCard[],
  rows: ReadonlyMap<string, CardRow>,
  today: StudyDay,
): CardsPart | undefined {
  const recalls = selectMeasuredCards(conceptCards)
    .filter(({ id }) => !rows.get(id)?.isSuspended)
    .map((card) => getCardRecall(card, rows.get(card.id), today));
  if (recalls.length === 0) return undefined;
  const seenCount = recalls.filter((recall) => recall !== 'new').length;
  const rememberedCount = recalls.filter((recall) => recall === 'remembered').length;
  const neededCount = Math.ceil((recalls.length * REMEMBERED_SHARE.count) / REMEMBERED_SHARE.outOf);
  return {
    kind: 'cards',
    isStarted: seenCount > 0,
    isDone: rememberedCount >= neededCount,
    cardCount: recalls.length,
    seenCount,
    rememberedCount,
    neededCount,
  };
}
