import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { drawMixedItems } from '#study/assessment/mixed-draw.ts';
import { pickOnePerTwinPair, dedupeTwins } from '#study/assessment/twins.ts';
import { createRandom } from '#base/random.ts';
import type { CheckBank } from '#content/compiled.ts';
import { buildCheck } from '#study/assessment/assessment.ts';
import { findFollowUpItem } from '#study/assessment/follow-up.ts';
import { replaceRemovedItems } from '#study/assessment/substitutes.ts';
import { startCheckAttempt } from '#tests/support/attempts.ts';
import { emptyBank, buildSingleChoiceItem } from './sample-items.ts';

const objectives = ['a', 'b', 'c', 'd'].map((id) => ({ id, text: id }));
/** Builds one half of a twin pair. Its ID is `<pairIndex>-<variant>`, such as `3-x`. */
const buildTwin = (pairIndex: number, variant: string, twinVariant: string) => ({
  ...buildSingleChoiceItem(`${pairIndex}-${variant}`, objectives[pairIndex % 4]!.id),
  concept: `concept-${pairIndex % 3}`,
  prompt: `Boat${pairIndex} sails.`,
  twin: { id: `${pairIndex}-${twinVariant}`, fact: variant, instead: twinVariant, answer: twinVariant },
});
const items = Array.from({ length: 14 }, (_, pairIndex) => [
  buildTwin(pairIndex, 'x', 'y'),
  buildTwin(pairIndex, 'y', 'x'),
]).flat();
const bank: CheckBank = {
  ...emptyBank,
  objectives,
  items,
};
/** Returns the distinct twin pairs that these item IDs belong to. */
const findPairs = (ids: readonly string[]) => new Set(ids.map((id) => id.split('-')[0]));
const forAllSeeds = (property: (seed: number) => void) => fc.assert(fc.property(fc.nat(), property), { seed: 52 });

test('a pair of twins counts as one item, and an item whose twin is missing is kept', () => {
  expect(dedupeTwins(items)).toHaveLength(14);
  expect(dedupeTwins(items.slice(1))).toHaveLength(14);
});

test('either twin can be drawn, but an unseen twin is preferred to a seen one', () => {
  const drawFromFirstPair = (seenIds: readonly string[]) =>
    new Set(
      [1, 2, 3, 4, 5, 6, 7, 8].map((seed) => pickOnePerTwinPair(items, createRandom(seed), new Set(seenIds))[0]?.id),
    );
  expect(drawFromFirstPair([])).toEqual(new Set(['0-x', '0-y']));
  expect(drawFromFirstPair(['0-x'])).toEqual(new Set(['0-y']));
  expect(drawFromFirstPair(['0-y'])).toEqual(new Set(['0-x']));
});

test('a check, a retake or a mixed quiz never includes both twins of a pair', async () => {
  await forAllSeeds((seed) => {
    const firstAttempt = startCheckAttempt(bank, seed);
    const retake = startCheckAttempt(bank, seed + 1, { seenIds: new Set(firstAttempt.items) });
    // Each attempt asks about 10 of the 14 pairs, and the retake includes the 4 that the first attempt left out.
    expect([findPairs(firstAttempt.items).size, findPairs(retake.items).size]).toEqual([10, 10]);
    expect(findPairs([...firstAttempt.items, ...retake.items]).size).toBe(14);
    expect(retake.items.filter((id) => firstAttempt.items.includes(id))).toEqual([]);
    expect(findPairs(drawMixedItems(items, seed, new Set()).map(({ id }) => id)).size).toBe(5);
  });
});

test('substitutes and follow-up questions are never the twin of a question in the attempt', async () => {
  await forAllSeeds((seed) => {
    const attempt = startCheckAttempt(bank, seed);
    const halfRetiredAttempt = {
      ...attempt,
      items: attempt.items.map((id, index) => (index < 5 ? id : `gone-${index}`)),
    };
    expect(findPairs(replaceRemovedItems(halfRetiredAttempt, buildCheck(bank)).items).size).toBe(10);
    const missedItem = items.find(({ id }) => id === attempt.items[0])!;
    const followUpItem = findFollowUpItem(missedItem, attempt, buildCheck(bank), new Set(), new Set());
    expect(findPairs([...attempt.items, followUpItem!.id]).size).toBe(11);
  });
});
