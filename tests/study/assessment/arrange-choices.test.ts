import fc from 'fast-check';
import { expect, test } from 'vitest';
import { arrangeItemChoices } from '#study/assessment/arrange-choices.ts';
import type { ItemChoice } from '#study/assessment/item-rules.ts';
import { allItemKinds, sampleItems } from './sample-items.ts';

const idsOf = (parts: readonly ItemChoice[]): string[] => parts.map(({ id }) => id);

test.each(allItemKinds)(
  'the parts of a %s item are in the same order whenever the learner resumes the check',
  (kind) => {
    fc.assert(
      fc.property(fc.integer(), (seed) => {
        expect(arrangeItemChoices(sampleItems[kind], seed)).toEqual(arrangeItemChoices(sampleItems[kind], seed));
      }),
    );
  },
);

test.each(allItemKinds)(
  'the parts of a %s item consist of ids and texts only, so nothing tells right from wrong',
  (kind) => {
    const { parts, blanks } = arrangeItemChoices(sampleItems[kind], 1);
    for (const part of [...parts, ...Object.values(blanks).flat()]) expect(Object.keys(part)).toEqual(['id', 'text']);
  },
);

test('options appear in every possible order, and none is ever missing', () => {
  const orders = Array.from({ length: 200 }, (_, seed) => idsOf(arrangeItemChoices(sampleItems.single, seed).parts));
  expect(new Set(orders.map((order) => order.join())).size).toBe(6);
  for (const order of orders) expect(order.toSorted()).toEqual(['right', 'wrong-1', 'wrong-2']);
});

test('two items of one check are shuffled independently', () => {
  const differs = Array.from({ length: 50 }, (_, seed) => seed).some((seed) => {
    const other = { ...sampleItems.single, id: 'another' };
    return (
      idsOf(arrangeItemChoices(sampleItems.single, seed).parts).join() !==
      idsOf(arrangeItemChoices(other, seed).parts).join()
    );
  });
  expect(differs).toBe(true);
});

test('the steps of an ordering item never start in the right order', () => {
  fc.assert(
    fc.property(fc.integer(), (seed) => {
      const order = idsOf(arrangeItemChoices(sampleItems.ordering, seed).parts);
      expect(order).not.toEqual(['a', 'b', 'c', 'd']);
      expect(order.toSorted()).toEqual(['a', 'b', 'c', 'd']);
    }),
    { numRuns: 300 },
  );
});

test('matching offers the right-hand sides and the spare one, a cloze offers the options of each blank, and a number offers nothing', () => {
  expect(
    arrangeItemChoices(sampleItems.matching, 3)
      .parts.map(({ text }) => text)
      .sort(),
  ).toEqual(['A link stops', 'A link stops', 'A machine lies', 'A machine stops', 'A machine waits']);
  expect(
    Object.entries(arrangeItemChoices(sampleItems.cloze, 3).blanks).map(([id, options]) => [id, idsOf(options).sort()]),
  ).toEqual([
    ['first', ['right-1', 'wrong-1']],
    ['second', ['right-2', 'wrong-2']],
  ]);
  expect(arrangeItemChoices(sampleItems.numeric, 3)).toEqual({ parts: [], blanks: {} });
});

test('the spots of a picture are listed by time, in whatever order the author wrote them', () => {
  const reversed = { ...sampleItems['hot-spot'], spots: sampleItems['hot-spot'].spots.toReversed() };
  expect(idsOf(arrangeItemChoices(reversed, 1).parts)).toEqual(['early', 'right', 'late']);
  for (let seed = 0; seed < 20; seed++) {
    expect(idsOf(arrangeItemChoices(sampleItems['hot-spot'], seed).parts)).toEqual(['early', 'right', 'late']);
  }
});
