/** Cases, and the cards that are outside mastery, leave the rest of the learner's progress alone. */
import { expect, test } from 'vitest';
import { emptyQuestionHistory, startAttempt } from '#study/assessment/start-attempt.ts';
import { sumMinutes } from '#study/planner/fit-work.ts';
import { findExam } from '#study/planner/practice-queue.ts';
import { buildMixedQuiz } from '#study/progress/course/build-quizzes.ts';
import { computeMastery } from '#study/progress/mastery/mastery.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { createDailyLearner } from '#tests/support/daily-learner.ts';
import { loadAssessments } from '#tests/support/load-assessments.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const content = createPinnedContent();
const deck = await content.deck();
const contentBeforeCases: ContentService = {
  ...content,
  cases: async () => undefined,
  deck: async () => ({ ...deck, cases: [], cards: deck.cards.filter(({ isOutsideMastery }) => !isOutsideMastery) }),
};

const veteran = await createDailyLearner(contentBeforeCases);
await veteran.set('minutesPerDay', 60);
for (let day = 0; day < 14; day++) {
  await veteran.finishDay();
  veteran.wait(1);
}
await veteran.set('minutesPerDay', 10);

/** Returns a learner who had finished everything, on the day that an update brings the cases. */
async function updateVeteran() {
  const learner = await createDailyLearner(content);
  await unwrapValue(learner.services.progress.merge(await unwrapValue(veteran.services.progress.events())));
  learner.wait(veteran.today() - learner.today());
  return learner;
}

test('someone who had finished everything before cases still has, and gets them within their minutes', async () => {
  const learner = await updateVeteran();
  let caseCount = 0;
  for (let day = 0; day < 14; day++) {
    const { collection, plan, rows } = await learner.day();
    expect(new Set(computeMastery(collection!).map(({ status }) => status))).toEqual(new Set(['mastered']));
    expect([rows.isCoursePassed, plan.step, findExam(collection!)]).toEqual([true, null, undefined]);
    expect(sumMinutes(plan.open)).toBeLessThanOrEqual(12);
    const tasks = await learner.finishDay();
    caseCount += tasks.filter((task) => task.kind === 'practice' && task.practice.kind === 'case').length;
    learner.wait(1);
  }
  const { rows } = (await learner.day()).collection!;
  const addedCards = deck.cards.filter(({ isOutsideMastery }) => isOutsideMastery);
  expect([caseCount, addedCards.filter(({ id }) => rows.get(id)?.memory).length]).toEqual([12, 6]);
});

test.each([true, false])('answering every case (right: %s) changes no card, miss or mastery', async (isRight) => {
  const learner = await updateVeteran();
  const readProgress = async () => {
    const { collection, rows } = await learner.day();
    return [await learner.services.progress.rows('card'), rows.practice?.missed, computeMastery(collection!)];
  };
  const before = await readProgress();
  for (const _ of deck.cases) await learner.answerCase(() => isRight);
  expect((await learner.day()).rows.practice?.cases).toHaveLength(deck.cases.length);
  expect(await readProgress()).toEqual(before);
});

test('cases that are missed in the exam grade no card, and bring back no question or quiz', async () => {
  const learner = await updateVeteran();
  const cards = await learner.services.progress.rows('card');
  await learner.quiz(undefined, (_, { kind }) => kind !== 'case');
  const { rows } = await learner.day();
  expect([rows.practice?.missed, rows.quizHistory.results.at(-1)?.missedConcepts]).toEqual([[], []]);
  expect(await learner.services.progress.rows('card')).toEqual(cards);
});

test('no check or quiz draws a case, or has one to use as a follow-up or a substitute', async () => {
  const { checks, quizzes, exam } = await loadAssessments(content);
  const { rows } = await veteran.day();
  const caseIds = new Set(deck.cases.map(({ id }) => id));
  const history = { ...emptyQuestionHistory, knownSections: rows.known };
  for (const assessment of [...checks.values(), ...quizzes.values(), buildMixedQuiz(exam.banks, rows)]) {
    const { items } = startAttempt(assessment, history, 1, veteran.services.clock.now());
    const ids = [...items, ...assessment.banks.flatMap((bank) => bank.items.map(({ id }) => id))];
    expect(ids.filter((id) => caseIds.has(id))).toEqual([]);
  }
});
