/** Exact examples that use learners who never forget, so that each number can be worked out by hand. */
import { expect, test } from 'vitest';
import { simulateOutlook } from '#study/planner/outlook.ts';
import { defaultSettings } from '#study/progress/log/settings.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';

const today = 20_500;
const permanentMemory = { stability: 1e9, difficulty: 1 };
/** A scheduling model in which every interval is `days` long. */
const modelWithInterval = (days: number) => ({ ...fsrs, next: () => permanentMemory, intervalDays: () => days });
const askOnceModel = modelWithInterval(1000);
const buildDueCards = (length: number) =>
  Array.from({ length }, () => ({ memory: permanentMemory, lastDay: today - 1, dueDay: today }));
/** Builds an input with time for `cardsPerDay` cards, at 20 seconds each. */
const buildOutlookInput = (cardsPerDay: number) => ({
  ...defaultSettings,
  ...{ today, cards: [], newCourseCardCount: 0, newOwnCardCount: 0, forgetting: 0 },
  ...{ minutesPerDay: cardsPerDay / 3, leftMs: cardsPerDay * 20_000 },
});

test.each([
  [5, 2.5],
  [7, 3],
])('with time for three cards a day, %d due cards average %d reviews a day over two days', (count, reviewsPerDay) => {
  expect(simulateOutlook(askOnceModel, { ...buildOutlookInput(3), cards: buildDueCards(count) }, 2)).toEqual({
    reviewsPerDay,
  });
});

test('a recalled card gets a day off, as it does in a real review', () => {
  expect(
    simulateOutlook(modelWithInterval(1), { ...buildOutlookInput(3), cards: buildDueCards(1) }, 10).reviewsPerDay,
  ).toBe(0.5);
});
