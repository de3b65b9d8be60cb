import { beforeEach, expect, test } from 'vitest';
import { getDayBudget } from '#study/planner/day-budget.ts';
import { findOpenReviewTask } from '#study/planner/day-plan.ts';
import { countDueCards } from '#study/planner/due-cards.ts';
import { findStalestPrompt } from '#study/planner/explain-prompts.ts';
import { sumMinutes } from '#study/planner/fit-work.ts';
import { listAvailableCards } from '#study/planner/new-cards.ts';
import { findNextReview } from '#study/planner/return-days.ts';
import { computeMastery } from '#study/progress/mastery/mastery.ts';
import { computeForgettingRatio } from '#study/scheduling/forgetting-ratio.ts';
import {
  changeSetting,
  deck,
  holdNewCards,
  learner,
  missCards,
  passCourse,
  readPlan,
  readReviewCards,
  resetLearner,
} from '#tests/support/planned-day.ts';

const readCollection = async () => (await learner.day()).collection!;
async function readPrompts() {
  const collection = await readCollection();
  return getDayBudget(collection).prompts.slice(0, findOpenReviewTask(collection)?.prompts ?? 0);
}
const [firstPrompt, secondPrompt] = deck.prompts.filter(({ concept }) => concept === 'latency').map(({ id }) => id);

/** Leaves the learner on the day after the Latency lesson, without any cards. */
async function finishLatencyLesson() {
  await holdNewCards();
  await learner.log({ kind: 'sectionRead', module: '5.1', section: 'how-far-is-a-network-call' });
  expect(await readPrompts()).toEqual([]);
  learner.wait(1);
}

/** Follows Today for some days, and returns the concepts that each day's review asked about. */
async function listAskedConcepts(dayCount: number) {
  const days = [];
  for (let day = 0; day < dayCount; day++) {
    days.push((await readPrompts()).map(({ concept }) => concept));
    await learner.finishDay();
    learner.wait(1);
  }
  return days;
}

beforeEach(resetLearner);

test('every key concept of our course has two prompts', () => {
  expect(deck.prompts.map(({ concept }) => concept)).toEqual(deck.masteryGoals.flatMap(({ id }) => [id, id]));
});

test('a review asks one prompt from the day after its lesson, and a waiting one is no due card', async () => {
  await finishLatencyLesson();
  expect(findOpenReviewTask(await readCollection())).toMatchObject({ cards: 0, prompts: 1, minutes: 2 });
  await learner.explain(firstPrompt!);
  expect((await readPlan()).tasks[0]).toEqual({ kind: 'reviewDone', cards: 0, prompts: 1 });
  expect(countDueCards(await readCollection())).toBe(0);
});

test.each([
  [0, []],
  [1, [firstPrompt]],
])('until the course ends, a concept only comes up again for its missed points: %i', async (missedCount, ids) => {
  await finishLatencyLesson();
  await learner.explain(firstPrompt!, missedCount);
  learner.wait(30);
  expect((await readPrompts()).map(({ id }) => id)).toEqual(ids);
});

test('after the course, missed points go before unasked prompts, but not twice running', async () => {
  await holdNewCards();
  await passCourse();
  for (const { id } of deck.masteryGoals.toReversed()) {
    await learner.explain(deck.prompts.find(({ concept }) => concept === id)!.id, id === 'latency' ? 5 : 0);
    learner.wait(1);
  }
  const isFirstPromptByDay = [];
  for (let day = 0; day < 4; day++) {
    const { id } = (await readPrompts())[0]!;
    isFirstPromptByDay.push(id === firstPrompt);
    await learner.explain(id, id === firstPrompt ? 5 : 0);
    learner.wait(1);
  }
  expect(isFirstPromptByDay).toEqual([false, true, false, true]);
});

test('the points that were covered set the next day, which is also when the next review is', async () => {
  await holdNewCards();
  await passCourse();
  const otherIds = deck.prompts.map(({ id }) => id).filter((id) => id !== firstPrompt);
  await learner.log(...otherIds.map((card) => ({ kind: 'cardSuspended', card }) as const));
  await learner.explain(firstPrompt!, 5);
  expect(findNextReview(await readCollection())?.today).toBe(learner.today() + 1);
  for (const _day of [1, 2]) {
    learner.wait(findNextReview(await readCollection())!.today - learner.today());
    await learner.explain(firstPrompt!, 0);
  }
  const collection = await readCollection();
  const { dueDay, missedPoints } = collection.rows.get(firstPrompt!)!;
  expect(dueDay).toBeGreaterThan(learner.today() + 1);
  expect([findNextReview(collection)?.today, missedPoints]).toEqual([dueDay, []]);
});

test('outside a review, the prompt that was answered longest ago goes first, unless the clock was wrong', async () => {
  await finishLatencyLesson();
  await learner.finishDay();
  const { rows, today } = await readCollection();
  const findStalestId = (day: number) =>
    findStalestPrompt([firstPrompt!, secondPrompt!].map((id) => ({ id, row: rows.get(id), today: day })))?.id;
  expect([today, today - 365].map(findStalestId)).toEqual([secondPrompt, firstPrompt]);
});

test('a prompt that’s put off uses up the day’s turn', async () => {
  await finishLatencyLesson();
  await learner.log({ kind: 'cardBuried', card: firstPrompt!, until: learner.today() + 1 });
  expect(findOpenReviewTask(await readCollection())).toBeUndefined();
});

test('someone who finished the course earlier explains every concept before any comes up again', async () => {
  await holdNewCards();
  await passCourse();
  expect((await listAskedConcepts(10)).flat()).toEqual(deck.masteryGoals.map(({ id }) => id));
});

test.each([
  [7, 3],
  [10, 4],
  [45, 8],
])('with %i minutes a day, eight days have %i prompts, within those minutes', async (minutes, promptCount) => {
  await changeSetting('minutesPerDay', minutes);
  await holdNewCards();
  await passCourse();
  await learner.quiz(undefined);
  learner.wait(1);
  expect(sumMinutes((await readPlan()).open)).toBeLessThanOrEqual(1.2 * minutes);
  expect((await listAskedConcepts(8)).flat()).toHaveLength(promptCount);
});

test('a prompt only gets the time that the cards leave', async () => {
  await finishLatencyLesson();
  await changeSetting('minutesPerDay', 10);
  await missCards(24);
  await learner.read('5.1', 'how-far-is-a-network-call');
  learner.wait(1);
  expect(findOpenReviewTask(await readCollection())).toMatchObject({ cards: 24, prompts: 1, minutes: 10 });
  await learner.grade((await readReviewCards())[0]!, 'review', 'good', { elapsedMs: 21_000 });
  expect(findOpenReviewTask(await readCollection())).toMatchObject({ cards: 23, prompts: 0 });
});

test('an answer changes neither mastery, nor the new cards, nor how cards are scheduled', async () => {
  await passCourse();
  await learner.explain(firstPrompt!, 0);
  learner.wait((await readCollection()).rows.get(firstPrompt!)!.dueDay! - learner.today());
  const read = async () => {
    const collection = await readCollection();
    const newCardCount = listAvailableCards(collection).length;
    return [computeMastery(collection), computeForgettingRatio(collection.studyRows.cardRows), newCardCount];
  };
  const before = await read();
  await learner.explain(firstPrompt!, 5);
  expect(await read()).toEqual(before);
});
