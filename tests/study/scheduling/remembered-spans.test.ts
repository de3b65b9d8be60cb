import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { recallProbability } from '#scheduling/forgetting-curve.ts';
import { type RememberedSpans, spansAfter } from '#scheduling/remembered-spans.ts';

const TODAY = 20_500;
/** A card with one grade for each pair of a day, counted back from today, and the stability that the grade gave. */
const card = (...grades: readonly (readonly [daysAgo: number, stability: number])[]) =>
  grades.reduce<RememberedSpans>((spans, [daysAgo, stability]) => spansAfter(spans, TODAY - daysAgo, stability), []);

test('for every day, the spans say the same as all grades, even with one dated tomorrow', () => {
  const anyGrades = fc.array(fc.tuple(fc.integer({ min: -1, max: 90 }), fc.constantFrom(0.5, 1, 7, 8, 40, 100, 400)));
  fc.assert(
    fc.property(anyGrades, (unsorted) => {
      const grades = unsorted.toSorted(([one], [other]) => other - one);
      const spans = card(...grades);
      for (let back = 0; back < 100; back++) {
        const [daysAgo, stability] = grades.findLast(([ago]) => ago >= back) ?? [back, 0];
        const counts = stability > 7 && recallProbability({ stability }, daysAgo - back) > 0.8;
        expect(spans.some(([from, until]) => from <= TODAY - back && TODAY - back < until)).toBe(counts);
      }
    }),
  );
});

test('a card that is always reviewed in time needs only one span', () => {
  expect(card([90, 2], [88, 9], [78, 30], [40, 90])).toHaveLength(1);
});

test('what a clock far ahead has written is dropped at the next grade', () => {
  expect(card([-400, 30], [0, 2])).toEqual([]);
});
