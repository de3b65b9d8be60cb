/** Decides which card in a review to replace with a drill, so that memorising a card's wording isn't enough. */
import { hashText } from '#base/random.ts';
import type { DrillFamilySummary } from '#content/compiled.ts';
import type { ItemMetadata } from '#content/questions/item.ts';
import { buildDrillMetadata, drillLevels } from '#study/assessment/drill-metadata.ts';

interface DueCard {
  readonly card: string;
  /** The number of consecutive recent review days on which the learner got the card right first time. */
  readonly daysKnown: number;
}

/**
 * Once a card is known, every second review of it can be a drill, one level harder each time. A drill takes much longer
 * than a card, so only the first eligible card in a review gets one. The result's `card` is the card being replaced.
 */
export function chooseCardDrill(
  dueCards: readonly DueCard[],
  families: readonly DrillFamilySummary[],
  seed: number,
): ItemMetadata | undefined {
  for (const { card, daysKnown } of dueCards) {
    const family = families.find(({ cards }) => cards.includes(card));
    if (!family || !isDrillDue(card, daysKnown)) continue;
    const level = drillLevels[Math.floor((daysKnown - 1) / 2)] ?? 3;
    return { ...buildDrillMetadata(family, level, seed), card };
  }
  return undefined;
}

/**
 * The hash makes about half the cards start one review later. Without misses, all cards reach the same count together,
 * so they would otherwise all skip their drills in the same months.
 */
const isDrillDue = (card: string, daysKnown: number): boolean =>
  daysKnown > 0 && (daysKnown + hashText(card)) % 2 === 1;
