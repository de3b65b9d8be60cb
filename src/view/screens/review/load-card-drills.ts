import { parseDrillId } from '#assessment/drill-head.ts';
import { sectionOfItem } from '#assessment/mixed-draw.ts';
import type { Item } from '#content/questions/item.ts';
import { majorOf } from '#content/revision.ts';
import { chooseCardDrill } from '#drills/card-drills.ts';
import { isTaught } from '#progress/course/played-steps.ts';
import type { MissedQuestion } from '#progress/projections/rows.ts';
import type { LoadedReview } from '#services/cards/read-filtered-review.ts';
import { loadDrills } from '#services/content/load-drills.ts';
import type { Services } from '#services/services.ts';
import { loadQuestion } from '#services/study/load-question.ts';
import type { CardDrill } from './card-drill.ts';

/**
 * Makes the drill of a review while its first card is open, so that card is never replaced. There is none if a missed
 * drill returns. The code of the families and of the view is only loaded if a drill needs it.
 */
export async function loadCardDrills(
  { newSeed }: Pick<Services, 'newSeed'>,
  { entries, missed, collection }: LoadedReview,
): Promise<readonly CardDrill[]> {
  const { cards, rows, deck, studyRows } = collection;
  if (missed.some(({ item }) => parseDrillId(item, deck.drills))) return [];
  const due = entries.slice(1).flatMap(({ card }) => {
    const row = rows.get(card);
    // A card that was revised or reworded may no longer ask what the learner knew, or what the drill asks.
    const isUnchanged = row?.reworded === null && row.major === majorOf(cards.get(card) ?? {});
    return isUnchanged ? [{ card, daysKnown: row.daysKnown }] : [];
  });
  const head = chooseCardDrill(
    due,
    deck.drills.filter((family) =>
      isTaught({ ...family, section: sectionOfItem(family) }, studyRows.known, studyRows.played),
    ),
    newSeed(),
  );
  if (head === undefined) return [];
  const [drillOf] = await Promise.all([loadDrills(), import('./review-drill.tsx')]);
  const module = parseDrillId(head.id, deck.drills)?.family.module ?? '';
  return drillOf
    ? [{ card: head.card, items: [{ ...drillOf(head, { isFresh: true }), module }], isMissed: false }]
    : [];
}

/** The questions that the learner missed on an earlier day, grouped by their cards. */
export async function loadMissed(
  { content }: Pick<Services, 'content'>,
  { missed }: LoadedReview,
): Promise<readonly CardDrill[]> {
  const returning = ({ module, item }: MissedQuestion): Promise<Item | undefined> =>
    loadQuestion(content, module, item);
  const [found] = await Promise.all([Promise.all(missed.map(returning)), import('./review-drill.tsx')]);
  // The queue has the card that was stored with the miss, even if an update has given the question another one.
  const itemsOf = (card: string): CardDrill['items'] =>
    found.flatMap((item, index) =>
      item && missed[index]?.card === card ? [{ ...item, module: missed[index].module }] : [],
    );
  return [...new Set(missed.map(({ card }) => card))]
    .map((card) => ({ card, items: itemsOf(card), isMissed: true }))
    .filter(({ items }) => items.length > 0);
}
