import fc from 'fast-check';
import { expect, test } from 'vitest';
import { arrangeParts } from '#study/assessment/arrange-choices.ts';
import type { ShownPart } from '#study/assessment/item-rules.ts';
import { kinds, samples } from './sample-items.ts';

const idsOf = (parts: readonly ShownPart[]): string[] => parts.map(({ id }) => id);

test.each(kinds)('the parts of a %s item are in the same order whenever the learner resumes the check', (kind) => {
  fc.assert(
    fc.property(fc.integer(), (seed) => {
      expect(arrangeParts(samples[kind], seed)).toEqual(arrangeParts(samples[kind], seed));
    }),
  );
});

test.each(kinds)('the parts of a %s item consist of ids and texts only, so nothing tells right from wrong', (kind) => {
  const { parts, blanks } = arrangeParts(samples[kind], 1);
  for (const part of [...parts, ...Object.values(blanks).flat()]) expect(Object.keys(part)).toEqual(['id', 'text']);
});

test('options appear in every possible order, and none is ever missing', () => {
  const orders = Array.from({ length: 200 }, (_, seed) => idsOf(arrangeParts(samples.single, seed).parts));
  expect(new Set(orders.map((order) => order.join())).size).toBe(6);
  for (const order of orders) expect(order.toSorted()).toEqual(['right', 'wrong-1', 'wrong-2']);
});

test('two items of one check are shuffled independently', () => {
  const differs = Array.from({ length: 50 }, (_, seed) => seed).some((seed) => {
    const other = { ...samples.single, id: 'another' };
    return idsOf(arrangeParts(samples.single, seed).parts).join() !== idsOf(arrangeParts(other, seed).parts).join();
  });
  expect(differs).toBe(true);
});

test('the steps of an ordering item never start in the right order', () => {
  fc.assert(
    fc.property(fc.integer(), (seed) => {
      const order = idsOf(arrangeParts(samples.ordering, seed).parts);
      expect(order).not.toEqual(['a', 'b', 'c', 'd']);
      expect(order.toSorted()).toEqual(['a', 'b', 'c', 'd']);
    }),
    { numRuns: 300 },
  );
});

test('matching offers the right-hand sides and the spare one, a cloze offers the options of each blank, and a number offers nothing', () => {
  expect(
    arrangeParts(samples.matching, 3)
      .parts.map(({ text }) => text)
      .sort(),
  ).toEqual(['A link stops', 'A link stops', 'A machine lies', 'A machine stops', 'A machine waits']);
  expect(
    Object.entries(arrangeParts(samples.cloze, 3).blanks).map(([id, options]) => [id, idsOf(options).sort()]),
  ).toEqual([
    ['first', ['right-1', 'wrong-1']],
    ['second', ['right-2', 'wrong-2']],
  ]);
  expect(arrangeParts(samples.numeric, 3)).toEqual({ parts: [], blanks: {} });
});

test('the spots of a picture are listed by time, in whatever order the author wrote them', () => {
  const reversed = { ...samples['hot-spot'], spots: samples['hot-spot'].spots.toReversed() };
  expect(idsOf(arrangeParts(reversed, 1).parts)).toEqual(['early', 'right', 'late']);
  for (let seed = 0; seed < 20; seed++) {
    expect(idsOf(arrangeParts(samples['hot-spot'], seed).parts)).toEqual(['early', 'right', 'late']);
  }
});
