/** Chooses the optional check question at the end of a review, which gets the learner to apply what a card says. */
import { excludeTwinsOf } from '#study/assessment/twins.ts';
import type { CheckBank, DeckCard } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import type { Collection } from './collection.ts';
import { getOpenMisses } from './missed-questions.ts';

const MIN_DAYS_KNOWN = 2;

/**
 * Whether no card has been reviewed yet today. Only the first sitting gets a question, which limits it to one a day
 * without storing any state.
 */
export const isFirstSitting = ({ studyRows, today }: Collection): boolean =>
  studyRows.cardRows.every(({ reviewDay }) => reviewDay !== today);

/**
 * Whether a card can get a question: it's a main card that has no missed question, and has been recalled on at least
 * `MIN_DAYS_KNOWN` days since its last Again or Hard. Its module must also be passed, with no unfinished attempt worked
 * on today, or the question would give away the check.
 */
export function isReadyForQuiz(collection: Collection, card: DeckCard): boolean {
  const { studyRows, rows, today } = collection;
  const { passed: passedModules, open: openAttempts } = studyRows;
  if (card.isDeeper || !passedModules.has(card.module) || openAttempts.get(card.module)?.answeredDay === today) {
    return false;
  }
  const isKnown = (rows.get(card.id)?.daysKnown ?? 0) >= MIN_DAYS_KNOWN;
  return isKnown && getOpenMisses(collection).every((miss) => miss.card !== card.id);
}

/**
 * Rotates through the questions on the lesson step that teaches the card, because a question from another step often
 * tests a different fact. It excludes missed questions, questions in an unfinished attempt, and the twins of both.
 */
export function findQuizQuestion(collection: Collection, card: DeckCard, bank: CheckBank): Item | undefined {
  const excludedIds = [
    ...getOpenMisses(collection).map(({ item }) => item),
    ...(collection.studyRows.open.get(card.module)?.items ?? []),
  ];
  const stepItems = bank.items.filter((item) => item.card === card.id && item.teaches === card.paragraph);
  const candidates = excludeTwinsOf(excludedIds, stepItems).filter(({ id }) => !excludedIds.includes(id));
  // `reps` is how often the card has been graded. An empty list gives `undefined`.
  return candidates[(collection.rows.get(card.id)?.reps ?? 0) % candidates.length];
}
