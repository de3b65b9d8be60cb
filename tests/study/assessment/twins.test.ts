import fc from 'fast-check';
import { expect, test } from 'vitest';
import { drawMixedItems } from '#study/assessment/mixed-draw.ts';
import { pickOnePerTwinPair, dedupeTwins } from '#study/assessment/twins.ts';
import { createRandom } from '#base/random.ts';
import type { CheckBank } from '#content/compiled.ts';
import { startAttempt, findFollowUpItem, replaceRemovedItems } from '#study/assessment/check-attempt.ts';
import { emptyBank, buildSingleChoiceItem } from './sample-items.ts';

const objectives = ['a', 'b', 'c', 'd'].map((id) => ({ id, text: id }));
const twinOf = (number: number, side: string, other: string) => ({
  ...buildSingleChoiceItem(`${number}-${side}`, objectives[number % 4]!.id),
  concept: `concept-${number % 3}`,
  prompt: `Boat${number} sails.`,
  twin: { id: `${number}-${other}`, fact: side, instead: other, answer: other },
});
const items = Array.from({ length: 14 }, (_, number) => [twinOf(number, 'x', 'y'), twinOf(number, 'y', 'x')]).flat();
const bank: CheckBank = {
  ...emptyBank,
  objectives,
  items,
};
const situations = (ids: readonly string[]) => new Set(ids.map((id) => id.split('-')[0]));
const forSeeds = (law: (seed: number) => void) => fc.assert(fc.property(fc.nat(), law), { seed: 52 });

test('twins count as one situation, and a twin whose other half is absent stays', () => {
  expect(dedupeTwins(items)).toHaveLength(14);
  expect(dedupeTwins(items.slice(1))).toHaveLength(14);
});

test('either twin can be drawn, but one that was seen gives way to the other', () => {
  const drawn = (seen: readonly string[]) =>
    new Set(
      [1, 2, 3, 4, 5, 6, 7, 8].map((seed) => pickOnePerTwinPair(items, createRandom(seed), new Set(seen))[0]?.id),
    );
  expect(drawn([])).toEqual(new Set(['0-x', '0-y']));
  expect(drawn(['0-x'])).toEqual(new Set(['0-y']));
  expect(drawn(['0-y'])).toEqual(new Set(['0-x']));
});

test('neither a check, a retake nor Mixed five holds both twins', () => {
  forSeeds((seed) => {
    const first = startAttempt(bank, [], seed, 0);
    const retake = startAttempt(bank, [first], seed + 1, 1);
    expect([situations(first.items).size, situations(retake.items).size]).toEqual([10, 10]);
    expect(situations([...first.items, ...retake.items]).size).toBe(14);
    expect(retake.items.filter((id) => first.items.includes(id))).toEqual([]);
    expect(situations(drawMixedItems(items, seed, new Set()).map(({ id }) => id)).size).toBe(5);
  });
});

test('neither a substitute nor an extra question is the twin of a question in the attempt', () => {
  forSeeds((seed) => {
    const attempt = startAttempt(bank, [], seed, 0);
    const halfRetired = { ...attempt, items: attempt.items.map((id, index) => (index < 5 ? id : `gone-${index}`)) };
    expect(situations(replaceRemovedItems(halfRetired, bank).items).size).toBe(10);
    const missed = items.find(({ id }) => id === attempt.items[0])!;
    const extra = findFollowUpItem(missed, attempt, bank, new Set());
    expect(situations([...attempt.items, extra!.id]).size).toBe(11);
  });
});
