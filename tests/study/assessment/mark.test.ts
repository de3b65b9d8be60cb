import fc from 'fast-check';
import { expect, test } from 'vitest';
import { markResponse } from '#study/assessment/mark.ts';
import type { ItemResponse } from '#study/assessment/item-kinds.ts';
import { sampleItems } from './sample-items.ts';

function check(response: ItemResponse, score: number): void {
  expect(markResponse(sampleItems[response.kind], response)).toEqual({ isRight: score === 1, score });
}

test.each(['single', 'predict', 'hot-spot'] as const)(
  'in a %s item, the right choice is marked right and any other is marked wrong',
  (kind) => {
    check({ kind, chosen: 'right' }, 1);
    check({ kind, chosen: 'wrong-1' }, 0);
    check({ kind, chosen: 'no-such-option' }, 0);
  },
);

test('a multiple choice is right only with all right options and no other', () => {
  check({ kind: 'multiple', chosen: ['right-3', 'right-1', 'right-2'] }, 1);
});

test('a missing option costs its share of the score, and a wrong one cancels a right one', () => {
  check({ kind: 'multiple', chosen: ['right-1', 'right-2'] }, 2 / 3);
  check({ kind: 'multiple', chosen: ['right-1', 'right-2', 'wrong-1'] }, 1 / 3);
  check({ kind: 'multiple', chosen: ['right-1', 'wrong-1', 'wrong-2'] }, 0);
  check({ kind: 'multiple', chosen: [] }, 0);
});

test('choosing every option scores less than the full score, and choosing an option twice counts once', () => {
  check({ kind: 'multiple', chosen: ['right-1', 'right-2', 'right-3', 'wrong-1', 'wrong-2'] }, 1 / 3);
  check({ kind: 'multiple', chosen: ['right-1', 'right-1', 'right-1'] }, 1 / 3);
});

test('an order scores the share of neighbouring steps that are in the right order', () => {
  check({ kind: 'ordering', order: ['a', 'b', 'c', 'd'] }, 1);
  check({ kind: 'ordering', order: ['b', 'c', 'd', 'a'] }, 2 / 3);
  check({ kind: 'ordering', order: ['a', 'c', 'b', 'd'] }, 2 / 3);
  check({ kind: 'ordering', order: ['d', 'c', 'b', 'a'] }, 0);
  check({ kind: 'ordering', order: ['a', 'b'] }, 1 / 3);
  check({ kind: 'ordering', order: [] }, 0);
});

test('only the completely right order is marked right', () => {
  fc.assert(
    fc.property(fc.shuffledSubarray(['a', 'b', 'c', 'd'], { minLength: 4 }), (order) => {
      expect(markResponse(sampleItems.ordering, { kind: 'ordering', order }).isRight).toBe(order.join('') === 'abcd');
    }),
  );
});

test('matching scores the share of right pairs, and right-hand sides with the same text are interchangeable', () => {
  check({ kind: 'matching', matches: { crash: 'crash', cut: 'cut', pause: 'pause', partition: 'partition' } }, 1);
  check({ kind: 'matching', matches: { crash: 'crash', cut: 'partition', pause: 'pause', partition: 'cut' } }, 1);
  check({ kind: 'matching', matches: { crash: 'pause', cut: 'cut', pause: 'crash', partition: 'partition' } }, 1 / 2);
  check({ kind: 'matching', matches: { crash: 'crash', cut: 'cut', pause: 'lie', partition: 'partition' } }, 3 / 4);
  check({ kind: 'matching', matches: { crash: 'crash' } }, 1 / 4);
  check({ kind: 'matching', matches: {} }, 0);
});

test('a number is right within the tolerance, including its bounds', () => {
  check({ kind: 'numeric', value: 0.3 }, 1);
  check({ kind: 'numeric', value: 0.1 }, 1);
  check({ kind: 'numeric', value: 0.5 }, 1);
  check({ kind: 'numeric', value: 0.1 + 0.2 + 0.2 }, 1);
  check({ kind: 'numeric', value: 0.0999 }, 0);
  check({ kind: 'numeric', value: 0.5001 }, 0);
  check({ kind: 'numeric', value: Number.NaN }, 0);
  check({ kind: 'numeric', value: Number.POSITIVE_INFINITY }, 0);
});

test('an exact number allows for rounding errors of binary fractions, but for nothing more', () => {
  const exact = { ...sampleItems.numeric, tolerance: 0 };
  expect(markResponse(exact, { kind: 'numeric', value: 0.1 + 0.2 }).isRight).toBe(true);
  expect(markResponse(exact, { kind: 'numeric', value: 0.300001 }).isRight).toBe(false);
});

test('a cloze scores the share of blanks that are filled correctly', () => {
  check({ kind: 'cloze', filled: { first: 'right-1', second: 'right-2' } }, 1);
  check({ kind: 'cloze', filled: { first: 'right-1', second: 'wrong-2' } }, 1 / 2);
  check({ kind: 'cloze', filled: { second: 'right-1' } }, 0);
});

test('every score is between 0 and 1, and only a score of 1 is right', () => {
  const ids = ['right', 'right-1', 'right-2', 'right-3', 'wrong-1', 'wrong-2', 'a', 'b', 'crash', 'cut', 'other'];
  const id = fc.constantFrom(...ids);
  const response: fc.Arbitrary<ItemResponse> = fc.oneof(
    fc.record({ kind: fc.constantFrom('single' as const, 'predict' as const, 'hot-spot' as const), chosen: id }),
    fc.record({ kind: fc.constant('multiple' as const), chosen: fc.array(id) }),
    fc.record({ kind: fc.constant('ordering' as const), order: fc.array(id) }),
    fc.record({ kind: fc.constant('matching' as const), matches: fc.dictionary(id, id) }),
    fc.record({ kind: fc.constant('numeric' as const), value: fc.double() }),
    fc.record({ kind: fc.constant('cloze' as const), filled: fc.dictionary(fc.constantFrom('first', 'second'), id) }),
  );
  fc.assert(
    fc.property(response, (given) => {
      const { isRight, score } = markResponse(sampleItems[given.kind], given);
      expect(score).toBeGreaterThanOrEqual(0);
      expect(score).toBeLessThanOrEqual(1);
      expect(isRight).toBe(score === 1);
    }),
  );
});

test('a response of another kind is a programmer’s error, and not a wrong answer', () => {
  expect(() => markResponse(sampleItems.single, { kind: 'numeric', value: 1 })).toThrow('does not answer');
});
