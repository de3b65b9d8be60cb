import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { measuredCards, memoryDays } from '#scheduling/concept-memory.ts';

test('one well-known card does not make up for another that is hardly known, or new', () => {
  expect(memoryDays([71, 1], 2)).toBeCloseTo(11);
  expect(memoryDays([8], 2)).toBeCloseTo(2);
});

test('only the best four in five cards count', () => {
  expect(memoryDays([30, 1, 30, 30, 30], 5)).toBeCloseTo(30);
});

test('neither one more card nor a longer memory of any card shortens the memory of a concept', () => {
  const stability = fc.double({ min: 0.01, max: 36_500, noNaN: true });
  fc.assert(
    fc.property(
      fc.array(stability, { maxLength: 30 }),
      stability,
      fc.integer({ min: 1, max: 9 }),
      (known, next, left) => {
        const daysWith = (...more: number[]) => memoryDays([...known, ...more], known.length + left);
        expect(daysWith(next)).toBeGreaterThanOrEqual(daysWith());
        expect(daysWith(2 * next)).toBeGreaterThanOrEqual(daysWith(next));
      },
    ),
    { seed: 1 },
  );
});

test('a concept is measured by the cards of main steps, unless it has only optional ones', () => {
  const optional = [{ isDeeper: true as const }, { isDeeper: true as const, extraStep: 'section#step' }];
  expect(measuredCards([{}, ...optional])).toEqual([{}]);
  expect(measuredCards(optional)).toEqual(optional);
});
