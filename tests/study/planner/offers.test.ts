import * as fc from 'fast-check';
import { beforeEach, expect, test } from 'vitest';
import { type DayOffer, pickDayOffer } from '#study/planner/offers.ts';
import { changeSetting, learner, modules, resetLearner, studyFor } from '#tests/support/planned-day.ts';

beforeEach(resetLearner);

const buildGroups = (sizes: readonly number[]): readonly (readonly DayOffer[])[] =>
  sizes.map((size) => Array.from({ length: size }, () => ({ kind: 'sheet', module: modules[0]! })));

test('a weekly learner who ignores every offer sees each of them, and the first group on every second visit', async () => {
  await studyFor(1);
  const day = await learner.day();
  await fc.assert(
    fc.property(fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 1, maxLength: 5 }), (sizes) => {
      const offers = buildGroups(sizes);
      const picks = Array.from({ length: 32 }, (_, visit) => {
        const days = Array.from({ length: visit }, (_day, week) => ({ ...day.rows.days[0]!, day: 7 * week }));
        return pickDayOffer({ ...day, offers, today: 7 * visit, rows: { ...day.rows, days } });
      });
      expect(new Set(picks).size).toBe(offers.flat().length);
      expect(picks.every((pick, visit) => visit % 2 === 1 || offers[0]!.includes(pick!))).toBe(true);
    }),
    { seed: 1, numRuns: 30 },
  );
});

test.each([1, 2])('a deadline’s last day suggests the first offer, after %i days of study', async (dayCount) => {
  await studyFor(dayCount);
  await changeSetting('readyBy', learner.today());
  const offers = buildGroups([2, 1]);
  expect(pickDayOffer({ ...(await learner.day()), offers })).toBe(offers[0]![0]);
});
