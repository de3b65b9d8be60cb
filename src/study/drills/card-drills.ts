/** Decides which card in a review to replace with a drill, so that memorising a card's wording isn't enough. */
import { hashText } from '#base/random.ts';
import type { DrillFamilySummary } from '#content/compiled.ts';
import type { ItemMetadata } from '#content/questions/item.ts';
import { buildDrillMetadata, drillLevels } from '#study/assessment/drill-metadata.ts';

interface DueCard {
  /** The card's ID. */
  readonly card: string;
  /** The number of study days on which the card was graded since the last day with an Again or Hard grade. */
  readonly daysKnown: number;
}

/**
 * Once a card is known, every second review of it can be a drill: level 1 when `daysKnown` is 1 or 2, level 2 at 3 or
 * 4, and level 3 after that. A drill takes much longer than a card, so only the first eligible card in a review gets
 * one. Returns that drill's metadata, whose `card` is the card being replaced, or `undefined` if no card is eligible.
 */
export function chooseCardDrill(
  dueCards: readonly DueCard[],
  families: readonly DrillFamilySummary[],
  seed: number,
): ItemMetadata | undefined {
  for (const { card: cardId, daysKnown } of dueCards) {
    const family = families.find(({ cards }) => cards.includes(cardId));
    if (!family || !isDrillDue(cardId, daysKnown)) continue;
    const level = drillLevels[Math.floor((daysKnown - 1) / 2)] ?? 3;
    return { ...buildDrillMetadata(family, level, seed), card: cardId };
  }
  return undefined;
}

/**
 * True at every second value of `daysKnown`. The hash makes about half the cards start one review later. Without it,
 * cards that are never missed would stay in step, so some months would have no drills at all.
 */
const isDrillDue = (cardId: string, daysKnown: number): boolean =>
  daysKnown > 0 && (daysKnown + hashText(cardId)) % 2 === 1;
