/**
 * Loads a review's questions (`ReviewQuestion` describes the three kinds). Each loader also preloads the question view,
 * so that a question never waits for its code.
 */
import { parseDrillId } from '#study/assessment/drill-metadata.ts';
import { getItemSectionId } from '#study/assessment/mixed-draw.ts';
import { chooseCardDrill } from '#study/drills/card-drills.ts';
import { isCardRowCurrent } from '#study/planner/collection.ts';
import { findQuizQuestion, isFirstSitting, isReadyForQuiz } from '#study/planner/quiz-question.ts';
import { isTaught } from '#study/progress/course/played-steps.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import type { LoadedReview } from '#device/services/cards/read-filtered-review.ts';
import { loadDrills } from '#device/services/content/load-drills.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { Services } from '#device/services/services.ts';
import { loadQuestion } from '#device/services/study/load-question.ts';
import type { ReviewQuestion } from './review-question.ts';

/** Loads the questions that the learner missed on an earlier day, skipping any that aren't on this device. */
export async function loadMissedQuestions(
  { content }: Pick<Services, 'content'>,
  { missed }: LoadedReview,
): Promise<readonly ReviewQuestion[]> {
  const questionPromises = missed.map(async ({ item: id, module, card }): Promise<readonly ReviewQuestion[]> => {
    const item = await loadQuestion(content, module, id);
    return item ? [{ kind: 'missed', item, module, card }] : [];
  });
  const [questions] = await Promise.all([Promise.all(questionPromises), import('./question-view.tsx')]);
  return questions.flat();
}

/**
 * Returns at most one new question: a drill if there's a suitable one, or else a quiz question. It's called while the
 * review's first card is open.
 */
export async function loadNewQuestion(
  services: Pick<Services, 'content' | 'newSeed'>,
  review: LoadedReview,
): Promise<readonly ReviewQuestion[]> {
  const question = (await loadDrill(services, review)) ?? (await loadQuizQuestion(services, review));
  if (!question) return [];
  await import('./question-view.tsx');
  return [question];
}

/**
 * Generates a drill to replace one of the review's cards. Returns `undefined` if none fits, or if the review already
 * repeats a missed drill. The generators' code is only loaded once a drill has been chosen.
 */
async function loadDrill(
  { newSeed }: Pick<Services, 'newSeed'>,
  review: LoadedReview,
): Promise<ReviewQuestion | undefined> {
  const { deck, studyRows } = review.collection;
  if (review.missed.some(({ item }) => parseDrillId(item, deck.drills))) return undefined;
  const families = deck.drills.filter((family) =>
    isTaught({ ...family, section: getItemSectionId(family) }, studyRows.known, studyRows.played),
  );
  const drillHead = chooseCardDrill(findReplaceableRows(review), families, newSeed());
  const generateDrill = drillHead && (await loadDrills());
  if (!generateDrill) return undefined;
  const module = parseDrillId(drillHead.id, families)?.family.module ?? '';
  return { kind: 'drill', item: generateDrill(drillHead, { isFresh: true }), module, card: drillHead.card };
}

/**
 * Returns the rows of the cards that a drill could replace. It skips the first card, which is already open, and any
 * card that a missed question replaces. It also skips revised or reworded cards, which may no longer match what the
 * learner knew or what the drill asks.
 */
function findReplaceableRows({ entries, missed, collection }: LoadedReview): readonly CardRow[] {
  return entries.slice(1).flatMap(({ card }) => {
    const row = collection.rows.get(card);
    const hasNoMissedQuestion = missed.every((miss) => miss.card !== card);
    return hasNoMissedQuestion && row?.reworded === null && isCardRowCurrent(collection, row) ? row : [];
  });
}

/**
 * Finds a quiz question for the earliest card that has a suitable one, because that card will be the least fresh in
 * memory when the review ends. There's none if the review repeats a missed question, or isn't the day's first.
 */
async function loadQuizQuestion(
  { content }: Pick<Services, 'content'>,
  { entries, missed, collection }: LoadedReview,
): Promise<ReviewQuestion | undefined> {
  const hasMissedQuestion = missed.some((miss) => entries.some(({ card }) => card === miss.card));
  if (hasMissedQuestion || !isFirstSitting(collection)) return undefined;
  for (const entry of entries) {
    const card = collection.cards.get(entry.card);
    if (!card || entry.isNew || !isReadyForQuiz(collection, card)) continue;
    const questionBank = await content.check(card.module).catch(nullIfUnavailable);
    const item = questionBank && findQuizQuestion(collection, card, questionBank);
    if (item) return { kind: 'quiz', item, module: card.module, card: card.id };
  }
  return undefined;
}
