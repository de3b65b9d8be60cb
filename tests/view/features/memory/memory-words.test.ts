import { expect, test } from 'vitest';
import { memoryWords } from '#features/memory/memory-words.ts';

test('the words for a memory say how long it lasts', () => {
  const words = (stage: Parameters<typeof memoryWords>[0]['stage'], days: number) =>
    memoryWords({ stage, days, begun: 8, cards: 26, filled: 0.5 });
  expect(words('new', 0)).toBe('26 cards to learn');
  expect(words('begun', 3)).toBe('8 of 26 cards started');
  expect(words('hours', 0.3)).toBe('lasts a few hours');
  expect(words('days', 1.2)).toBe('lasts 1 day');
  expect(words('weeks', 20)).toBe('lasts 3 weeks');
  expect(words('months', 61)).toBe('lasts 2 months');
  expect(words('durable', 61)).toBe('lasts 2 months, well remembered');
  expect(memoryWords({ stage: 'weeks', days: 20, begun: 3, cards: 3, filled: 0.5, isFading: true })).toBe('fading');
});
