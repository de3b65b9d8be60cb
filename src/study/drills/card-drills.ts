/** Decides for which card of a review a drill is asked, so that knowing its wording by heart is not enough. */
import { hashText } from '#base/random.ts';
import type { DrillFamilySummary } from '#content/compiled.ts';
import type { ItemMetadata } from '#content/questions/item.ts';
import { buildDrillMetadata, drillLevels } from '#study/assessment/drill-metadata.ts';

interface DueCard {
  readonly card: string;
  /** On how many of its last days in a row the learner knew the card at once. */
  readonly daysKnown: number;
}

/**
 * Once a card is known, every second review of it can be a drill, which is one level harder each time. A drill takes much
 * longer than a card, so a review has only the first of them. Its `card` is the one that it stands in for.
 */
export function chooseCardDrill(
  due: readonly DueCard[],
  families: readonly DrillFamilySummary[],
  seed: number,
): ItemMetadata | undefined {
  for (const { card, daysKnown } of due) {
    const family = families.find(({ cards }) => cards.includes(card));
    if (!family || !isDrillsTurn(card, daysKnown)) continue;
    const level = drillLevels[Math.floor((daysKnown - 1) / 2)] ?? 3;
    return { ...buildDrillMetadata(family, level, seed), card };
  }
  return undefined;
}

/**
 * About half the cards start one review later. Without misses, all cards reach the same count together, so they would
 * otherwise all skip their drills for the same months.
 */
const isDrillsTurn = (card: string, daysKnown: number): boolean =>
  daysKnown > 0 && (daysKnown + hashText(card)) % 2 === 1;
