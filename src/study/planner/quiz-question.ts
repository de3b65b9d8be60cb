/** Chooses the optional check question that follows a review, so that the learner also applies what a card says. */
import { excludeTwinsOf } from '#study/assessment/twins.ts';
import type { CheckBank, DeckCard } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import type { Collection } from './collection.ts';
import { getOpenMisses } from './missed-questions.ts';

const MIN_DAYS_KNOWN = 2;

/** Only the day's first sitting gets a question, which limits it to one a day without storing anything. */
export const isFirstSitting = ({ studyRows, today }: Collection): boolean =>
  studyRows.cardRows.every(({ reviewDay }) => reviewDay !== today);

/** Before a pass, or on a day with an unfinished attempt, a question would give the check away. */
export function isReadyForQuiz(collection: Collection, card: DeckCard): boolean {
  const { studyRows, rows, today } = collection;
  const { passed, open } = studyRows;
  if (card.isDeeper || !passed.has(card.module) || open.get(card.module)?.answeredDay === today) return false;
  const isKnown = (rows.get(card.id)?.daysKnown ?? 0) >= MIN_DAYS_KNOWN;
  return isKnown && getOpenMisses(collection).every((miss) => miss.card !== card.id);
}

/**
 * The questions on the card's own step take turns, because one from another step often tests a different fact. Those in
 * an unfinished attempt and the twins of those are held back, and so are the twins of missed questions.
 */
export function findQuizQuestion(collection: Collection, card: DeckCard, bank: CheckBank): Item | undefined {
  const heldBack = [
    ...getOpenMisses(collection).map(({ item }) => item),
    ...(collection.studyRows.open.get(card.module)?.items ?? []),
  ];
  const onStep = bank.items.filter((item) => item.card === card.id && item.teaches === card.paragraph);
  const candidates = excludeTwinsOf(heldBack, onStep).filter(({ id }) => !heldBack.includes(id));
  return candidates[(collection.rows.get(card.id)?.reps ?? 0) % candidates.length];
}
