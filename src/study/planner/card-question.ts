/** Decides when a review asks a check's question in place of a known card, so that remembering its wording isn't enough. */
import { withoutTwinsOf } from '#assessment/twins.ts';
import type { CheckBank, DeckCard } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import type { CardRow, MissedQuestion } from '#progress/projections/rows.ts';
import type { Collection } from './collection.ts';
import { returningQuestions } from './due-cards.ts';

/** Before a pass or during an attempt, the question would give the check away. Drills take the odd numbers of days. */
export function isReadyForQuestion(collection: Collection, { id, module }: DeckCard, { daysKnown }: CardRow): boolean {
  const { passed, open } = collection.studyRows;
  if (!passed.has(module) || open.has(module) || daysKnown < 2 || daysKnown % 2 === 1) return false;
  return openMisses(collection).every(({ card }) => card !== id);
}

/** A question from another step often tests a different fact, so only those on the card's own main step take turns. */
export function questionFor(
  collection: Collection,
  card: DeckCard,
  { reps }: CardRow,
  bank: CheckBank,
): Item | undefined {
  if (card.isDeeper) return undefined;
  const missedIds = openMisses(collection).map(({ item }) => item);
  const fair = bank.items.filter(
    (item) => item.card === card.id && item.teaches === card.paragraph && !missedIds.includes(item.id),
  );
  const items = withoutTwinsOf(missedIds, fair);
  return items[Math.floor(reps / 2) % items.length];
}

/** Includes today's misses, which don't come back until tomorrow. */
const openMisses = ({ studyRows, rows, today }: Collection): readonly MissedQuestion[] =>
  returningQuestions(studyRows.practice?.missed ?? [], rows, today + 1);
