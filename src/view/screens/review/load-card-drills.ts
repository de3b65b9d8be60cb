import { parseDrillId } from '#assessment/drill-head.ts';
import { sectionOfItem } from '#assessment/mixed-draw.ts';
import type { Item } from '#content/questions/item.ts';
import { chooseCardDrill } from '#drills/card-drills.ts';
import { isReadyForQuestion, questionFor } from '#planner/card-question.ts';
import { isCurrent } from '#planner/collection.ts';
import { isTaught } from '#progress/course/played-steps.ts';
import type { MissedQuestion, CardRow } from '#progress/projections/rows.ts';
import type { LoadedReview } from '#services/cards/read-filtered-review.ts';
import { loadDrills } from '#services/content/load-drills.ts';
import { nullIfUnavailable } from '#services/content/null-if-unavailable.ts';
import type { Services } from '#services/services.ts';
import { loadQuestion } from '#services/study/load-question.ts';
import type { CardDrill } from './card-drill.ts';

/**
 * Makes the drill of a review while its first card is open, so that card is never replaced. There is none if a missed
 * drill returns. The code of the families and of the view is only loaded if a drill needs it.
 */
export async function loadCardDrills(
  { newSeed }: Pick<Services, 'newSeed'>,
  review: LoadedReview,
): Promise<readonly CardDrill[]> {
  const { deck, studyRows } = review.collection;
  if (review.missed.some(({ item }) => parseDrillId(item, deck.drills))) return [];
  const head = chooseCardDrill(
    replaceableRows(review),
    deck.drills.filter((family) =>
      isTaught({ ...family, section: sectionOfItem(family) }, studyRows.known, studyRows.played),
    ),
    newSeed(),
  );
  if (head === undefined) return [];
  const [drillOf] = await Promise.all([loadDrills(), import('./review-drill.tsx')]);
  const module = parseDrillId(head.id, deck.drills)?.family.module ?? '';
  return drillOf ? [{ card: head.card, items: [{ ...drillOf(head, { isFresh: true }), module }], kind: 'drill' }] : [];
}

/** Finds the one check question of a review, also while its first card is open. A bank is only read if a card could use it. */
export async function loadCardQuestion(
  { content }: Pick<Services, 'content'>,
  review: LoadedReview,
): Promise<readonly CardDrill[]> {
  const { collection } = review;
  for (const row of replaceableRows(review)) {
    const card = collection.cards.get(row.card);
    if (!card || !isReadyForQuestion(collection, card, row)) continue;
    const bank = await content.check(card.module).catch(nullIfUnavailable);
    const item = bank && questionFor(collection, card, row, bank);
    if (!item) continue;
    await import('./review-drill.tsx');
    return [{ card: card.id, items: [{ ...item, module: card.module }], kind: 'question' }];
  }
  return [];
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
    .map((card) => ({ card, items: itemsOf(card), kind: 'missed' as const }))
    .filter(({ items }) => items.length > 0);
}

/** A card that was revised or reworded may no longer ask what the learner knew, or what its replacement asks. */
const replaceableRows = ({ entries, collection }: LoadedReview): readonly CardRow[] =>
  entries.slice(1).flatMap(({ card }) => {
    const row = collection.rows.get(card);
    return row?.reworded === null && isCurrent(collection, row) ? row : [];
  });
