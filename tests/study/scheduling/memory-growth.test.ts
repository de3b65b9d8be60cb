import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { recallProbability } from '#scheduling/forgetting-curve.ts';
import { type GrownCard, rememberedByWeek } from '#scheduling/memory-growth.ts';
import { isRememberedOn, spansAfter } from '#scheduling/remembered-spans.ts';

const TODAY = 20_500;
/** A card with one grade for each pair of a day, counted back from today, and the stability that the grade gave. */
const card = (...grades: readonly (readonly [daysAgo: number, stability: number])[]): GrownCard =>
  grades.reduce<GrownCard>(
    (before, [daysAgo, stability]) => ({
      ...before,
      introducedDay: before.introducedDay ?? TODAY - daysAgo,
      rememberedSpans: spansAfter(before.rememberedSpans, TODAY - daysAgo, stability),
    }),
    { introducedDay: null, rememberedSpans: [], isSuspended: false },
  );

test('for every day, the spans say the same as all grades, even with one dated tomorrow', () => {
  const anyGrades = fc.array(fc.tuple(fc.integer({ min: -1, max: 90 }), fc.constantFrom(0.5, 1, 7, 8, 40, 100, 400)));
  fc.assert(
    fc.property(anyGrades, (unsorted) => {
      const grades = unsorted.toSorted(([one], [other]) => other - one);
      const { rememberedSpans } = card(...grades);
      for (let back = 0; back < 100; back++) {
        const [daysAgo, stability] = grades.findLast(([ago]) => ago >= back) ?? [back, 0];
        const counts = stability > 7 && recallProbability({ stability }, daysAgo - back) > 0.8;
        expect(isRememberedOn(rememberedSpans, TODAY - back)).toBe(counts);
      }
    }),
  );
});

test('a card that is always reviewed in time needs only one span', () => {
  expect(card([90, 2], [88, 9], [78, 30], [40, 90]).rememberedSpans).toHaveLength(1);
});

test('what a clock far ahead has written is dropped at the next grade', () => {
  expect(card([-400, 30], [0, 2]).rememberedSpans).toEqual([]);
});

const line = (...cards: readonly GrownCard[]) =>
  rememberedByWeek(cards, TODAY).map((week) => [TODAY - week.day, week.cards]);

test('the line runs from the first day through every week until today', () => {
  expect(line(card([16, 2], [14, 9]), card([10, 2], [5, 8]))).toEqual([
    [16, 0],
    [14, 1],
    [7, 1],
    [0, 2],
  ]);
});

test('there is no line in the first week, or while no card has counted', () => {
  expect([line(), line(card([6, 9])), line(card([30, 2])), line({ ...card([20, 9]), isSuspended: true })]).toEqual([
    [],
    [],
    [],
    [],
  ]);
});

test('the line falls during a long break, but keeps its past', () => {
  const counts = line(card([63, 9]), card([63, 40])).map(([, cards]) => cards);
  expect([counts.at(0), counts.at(-1)]).toEqual([2, 1]);
});

test('a line of many years has no more points than that of one', () => {
  expect(line(card([20_000, 9])).length).toBeLessThanOrEqual(53);
});
