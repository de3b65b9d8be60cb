import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { arrangeItemChoices } from '#study/assessment/arrange-choices.ts';
import type { ItemChoice } from '#study/assessment/item-rules.ts';
import { allItemKinds, sampleItems } from './sample-items.ts';

const idsOf = (choices: readonly ItemChoice[]): string[] => choices.map(({ id }) => id);

test.each(allItemKinds)(
  'the choices of a %s item stay in the same order when the learner resumes the check',
  async (kind) => {
    await fc.assert(
      fc.property(fc.integer(), (seed) => {
        expect(arrangeItemChoices(sampleItems[kind], seed)).toEqual(arrangeItemChoices(sampleItems[kind], seed));
      }),
    );
  },
);

test.each(allItemKinds)(
  'the choices of a %s item only have an ID and text, so they don’t reveal which is correct',
  (kind) => {
    const { parts, blanks } = arrangeItemChoices(sampleItems[kind], 1);
    for (const choice of [...parts, ...Object.values(blanks).flat()]) {
      expect(Object.keys(choice)).toEqual(['id', 'text']);
    }
  },
);

test('options appear in every possible order, and none is ever missing', () => {
  // Three options have 3! = 6 possible orders.
  const orders = Array.from({ length: 200 }, (_, seed) => idsOf(arrangeItemChoices(sampleItems.single, seed).parts));
  expect(new Set(orders.map((order) => order.join())).size).toBe(6);
  for (const order of orders) expect(order.toSorted()).toEqual(['right', 'wrong-1', 'wrong-2']);
});

test('two items in the same check are shuffled independently', () => {
  const hasDifferentOrder = Array.from({ length: 50 }, (_, seed) => seed).some((seed) => {
    const otherItem = { ...sampleItems.single, id: 'another' };
    return (
      idsOf(arrangeItemChoices(sampleItems.single, seed).parts).join() !==
      idsOf(arrangeItemChoices(otherItem, seed).parts).join()
    );
  });
  expect(hasDifferentOrder).toBe(true);
});

test('the steps of an ordering item never start in the correct order', async () => {
  await fc.assert(
    fc.property(fc.integer(), (seed) => {
      const order = idsOf(arrangeItemChoices(sampleItems.ordering, seed).parts);
      expect(order).not.toEqual(['a', 'b', 'c', 'd']);
      expect(order.toSorted()).toEqual(['a', 'b', 'c', 'd']);
    }),
    { numRuns: 300 },
  );
});

test('a matching item offers the right-hand sides plus the distractor, a cloze offers each blank’s options, and a numeric item offers none', () => {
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

test('a diagram’s hot spots are listed in time order, whatever order the author wrote them in', () => {
  const reversedItem = { ...sampleItems['hot-spot'], spots: sampleItems['hot-spot'].spots.toReversed() };
  expect(idsOf(arrangeItemChoices(reversedItem, 1).parts)).toEqual(['early', 'right', 'late']);
  for (let seed = 0; seed < 20; seed++) {
    expect(idsOf(arrangeItemChoices(sampleItems['hot-spot'], seed).parts)).toEqual(['early', 'right', 'late']);
  }
});
