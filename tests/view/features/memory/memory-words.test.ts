import { expect, test } from 'vitest';
import { growthWords, memoryWords } from '#features/memory/memory-words.ts';

/** A Thursday. */
const TODAY = Date.UTC(2026, 11, 17) / 86_400_000;

test('the words for a memory say how long it lasts', () => {
  const words = (stage: Parameters<typeof memoryWords>[0]['stage'], days: number) =>
    memoryWords({ stage, days, filled: 0.5 });
  expect(words('new', 0)).toBe('not measured yet');
  expect(words('hours', 0.3)).toBe('a few hours');
  expect(words('days', 1.2)).toBe('1 day');
  expect(words('weeks', 20)).toBe('3 weeks');
  expect(words('months', 61)).toBe('2 months');
  expect(words('durable', 61)).toBe('2 months');
  expect(memoryWords({ stage: 'weeks', days: 20, filled: 0.5, isFading: true })).toBe('3 weeks, fading');
});

test('the growth of the memory is compared with an earlier day of the week', () => {
  const growth = { cards: 31, earlierDay: TODAY - 3, earlierCards: 9 };
  expect(growthWords(growth, TODAY)).toBe('You now remember 31 cards for longer than a week. On Monday, it was 9.');
  expect(growthWords({ ...growth, earlierDay: TODAY - 1, earlierCards: 0 }, TODAY)).toBe(
    'You now remember 31 cards for longer than a week. Yesterday, there were none.',
  );
  expect(growthWords({ ...growth, cards: 1, earlierCards: 1 }, TODAY)).toBe(
    'You remember 1 card for longer than a week, as many as on Monday.',
  );
});
