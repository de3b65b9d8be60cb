/** Exact examples, with learners who never forget, so that each figure can be worked out by hand. */
import { expect, test } from 'vitest';
import { simulateOutlook } from '#study/planner/outlook.ts';
import { defaultSettings } from '#study/progress/log/settings.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';

const today = 20_500;
const forever = { stability: 1e9, difficulty: 1 };
const askingEvery = (days: number) => ({ ...fsrs, next: () => forever, intervalDays: () => days });
const once = askingEvery(1000);
const dueCards = (length: number) =>
  Array.from({ length }, () => ({ memory: forever, lastDay: today - 1, dueDay: today }));
/** A card takes 20 seconds, and is only asked while a whole minute is left. */
const planWith = (cardsPerDay: number) => ({
  ...defaultSettings,
  ...{ today, cards: [], toLearn: 0, introducedToday: 0, forgetting: 0 },
  ...{ reviewMinutesPerDay: (cardsPerDay + 2) / 3, leftMs: (cardsPerDay + 2) * 20_000 },
});

test.each([
  [5, 2.5],
  [7, 3],
])('at three cards a day, %d due cards make %d reviews a day over two days', (count, reviewsPerDay) => {
  expect(simulateOutlook(once, { ...planWith(3), cards: dueCards(count) }, 2)).toEqual({ reviewsPerDay });
});

test('a recalled card gets a day off, as it does in a real review', () => {
  expect(simulateOutlook(askingEvery(1), { ...planWith(3), cards: dueCards(1) }, 10).reviewsPerDay).toBe(0.5);
});
