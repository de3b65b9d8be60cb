/** Exact examples, with learners who never forget, so that each figure can be worked out by hand. */
import { expect, test } from 'vitest';
import { outlook, reachableDay, shortfall } from '#planner/outlook.ts';
import { defaultSettings } from '#progress/log/settings.ts';
import { fsrs } from '#scheduling/fsrs.ts';

const today = 20_500;
const forever = { stability: 1e9, difficulty: 1 };
const askingEvery = (days: number) => ({ ...fsrs, next: () => forever, intervalDays: () => days });
const once = askingEvery(1000);
const dueCards = (length: number) =>
  Array.from({ length }, () => ({ memory: forever, lastDay: today - 1, dueDay: today }));
/** A card takes 20 seconds, and is only asked while a whole minute is left. */
const planWith = (cardsPerDay: number) => ({
  ...defaultSettings,
  ...{ today, cards: [], toLearn: 0, introducedToday: 0, forgetting: 0, gapDays: 1 },
  ...{ reviewMinutesPerDay: (cardsPerDay + 2) / 3, leftMs: (cardsPerDay + 2) * 20_000 },
});

test.each([
  [5, 2.5],
  [7, 3],
])('at three cards a day, %d due cards make %d reviews a day over two days', (count, reviewsPerDay) => {
  expect(outlook(once, { ...planWith(3), cards: dueCards(count) }, 2)).toEqual({ reviewsPerDay, toLearn: 0 });
});

test('a recalled card gets a day off, as it does in a real review', () => {
  expect(outlook(askingEvery(1), { ...planWith(3), cards: dueCards(1) }, 10).reviewsPerDay).toBe(0.5);
});

test.each([
  [1, 2, 9],
  [7, 8, 63],
])(
  'at one card every %d days, a week leaves %d of ten unseen, and the last comes on day %d',
  (gapDays, unseen, days) => {
    const plan = { ...planWith(1), toLearn: 10, gapDays, readyBy: today + 7 };
    expect([shortfall(once, plan), reachableDay(once, plan)]).toEqual([unseen, today + days]);
  },
);

test('a date is suggested up to a year ahead', () => {
  const dayFor = (toLearn: number) => reachableDay(once, { ...planWith(1), toLearn, readyBy: today });
  expect([dayFor(366), dayFor(367)]).toEqual([today + 365, null]);
});

test('new cards only go before due ones on the last visit', () => {
  const plan = { ...planWith(1), cards: dueCards(9), toLearn: 3, gapDays: 7, readyBy: today + 16 };
  expect(shortfall(once, plan)).toBe(2);
});
