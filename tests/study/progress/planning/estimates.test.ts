/** Exact examples, with learners who never forget, so that each figure can be worked out by hand. */
import { expect, test } from 'vitest';
import { daysToCatchUp } from '#progress/planning/catching-up.ts';
import { outlook, reachableDay, rhythmOutlook, shortfall } from '#progress/planning/outlook.ts';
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
  [3, 0],
  [4, 1],
  [7, 2],
])('at three cards a day, %d due cards overfill %d days', (count, fullDays) => {
  expect(outlook(once, { ...planWith(3), cards: dueCards(count) }, 10)).toEqual({
    reviewsPerDay: count / 10,
    fullDays,
    toLearn: 0,
    started: count,
    remembered: count,
  });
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

test('six cards that return every week take two minutes a week', () => {
  const { minutesPerWeek, ...recalled } = rhythmOutlook(askingEvery(7), { ...planWith(3), cards: dueCards(6) });
  expect(minutesPerWeek).toBeCloseTo(2, 10);
  expect(recalled).toEqual({ ifDaily: 6, ifWeekly: 6 });
});

test.each([
  [3, 1],
  [4, 2],
  [1095, 365],
  [1096, null],
])('with half of six cards a day, a backlog of %d cards takes %s days', async (length, days) => {
  const cards = Array.from({ length }, () => ({ ...forever, lastDay: today - 1, dueDay: today }));
  const settings = { ...defaultSettings, reviewMinutesPerDay: 2 };
  expect(await daysToCatchUp(once, cards, { today, settings })).toBe(days);
});

test('forgotten cards make a backlog last longer', async () => {
  const cards = Array.from({ length: 230 }, () => ({
    stability: 200,
    difficulty: 4,
    lastDay: today - 210,
    dueDay: today - 10,
  }));
  const days = await daysToCatchUp(fsrs, cards, { today, settings: defaultSettings });
  expect(days).toBeGreaterThan(11);
  expect(days).toBeLessThan(16);
});
