import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { markResponse } from '#study/assessment/mark.ts';
import type { ItemResponse } from '#study/assessment/item-kinds.ts';
import { sampleItems } from './sample-items.ts';

type QuestionResponse = Exclude<ItemResponse, { kind: 'case' }>;

/** Marks the response against the sample item of its kind, and expects this score. Only a score of 1 is correct. */
function expectScore(response: QuestionResponse, score: number): void {
  expect(markResponse(sampleItems[response.kind], response)).toEqual({ isRight: score === 1, score });
}

test.each(['single', 'predict', 'hot-spot'] as const)(
  'in a %s item, only the correct choice is marked correct',
  (kind) => {
    expectScore({ kind, chosen: 'right' }, 1);
    expectScore({ kind, chosen: 'wrong-1' }, 0);
    expectScore({ kind, chosen: 'no-such-option' }, 0);
  },
);

test('a multiple-select response is correct if it has all the correct options and no others', () => {
  expectScore({ kind: 'multiple', chosen: ['right-3', 'right-1', 'right-2'] }, 1);
});

test('a missing option loses its share of the score, and a wrong option cancels a correct one', () => {
  expectScore({ kind: 'multiple', chosen: ['right-1', 'right-2'] }, 2 / 3);
  expectScore({ kind: 'multiple', chosen: ['right-1', 'right-2', 'wrong-1'] }, 1 / 3);
  expectScore({ kind: 'multiple', chosen: ['right-1', 'wrong-1', 'wrong-2'] }, 0);
  expectScore({ kind: 'multiple', chosen: [] }, 0);
});

test('choosing every option doesn’t earn the full score, and choosing an option twice only counts once', () => {
  expectScore({ kind: 'multiple', chosen: ['right-1', 'right-2', 'right-3', 'wrong-1', 'wrong-2'] }, 1 / 3);
  expectScore({ kind: 'multiple', chosen: ['right-1', 'right-1', 'right-1'] }, 1 / 3);
});

test('an ordering item scores the share of adjacent steps that are in the correct order', () => {
  expectScore({ kind: 'ordering', order: ['a', 'b', 'c', 'd'] }, 1);
  expectScore({ kind: 'ordering', order: ['b', 'c', 'd', 'a'] }, 2 / 3);
  expectScore({ kind: 'ordering', order: ['a', 'c', 'b', 'd'] }, 2 / 3);
  expectScore({ kind: 'ordering', order: ['d', 'c', 'b', 'a'] }, 0);
  expectScore({ kind: 'ordering', order: ['a', 'b'] }, 1 / 3);
  expectScore({ kind: 'ordering', order: [] }, 0);
});

test('only a completely correct order is marked correct', async () => {
  await fc.assert(
    fc.property(fc.shuffledSubarray(['a', 'b', 'c', 'd'], { minLength: 4 }), (order) => {
      expect(markResponse(sampleItems.ordering, { kind: 'ordering', order }).isRight).toBe(order.join('') === 'abcd');
    }),
  );
});

test('a matching item scores the share of correct pairs, and right-hand sides with the same text are interchangeable', () => {
  expectScore({ kind: 'matching', matches: { crash: 'crash', cut: 'cut', pause: 'pause', partition: 'partition' } }, 1);
  expectScore({ kind: 'matching', matches: { crash: 'crash', cut: 'partition', pause: 'pause', partition: 'cut' } }, 1);
  expectScore(
    { kind: 'matching', matches: { crash: 'pause', cut: 'cut', pause: 'crash', partition: 'partition' } },
    1 / 2,
  );
  expectScore(
    { kind: 'matching', matches: { crash: 'crash', cut: 'cut', pause: 'lie', partition: 'partition' } },
    3 / 4,
  );
  expectScore({ kind: 'matching', matches: { crash: 'crash' } }, 1 / 4);
  expectScore({ kind: 'matching', matches: {} }, 0);
});

test('a number is correct if it’s within the tolerance, including the bounds', () => {
  // The sample's answer is 0.3, with a tolerance of 0.2.
  expectScore({ kind: 'numeric', value: 0.3 }, 1);
  expectScore({ kind: 'numeric', value: 0.1 }, 1);
  expectScore({ kind: 'numeric', value: 0.5 }, 1);
  expectScore({ kind: 'numeric', value: 0.1 + 0.2 + 0.2 }, 1);
  expectScore({ kind: 'numeric', value: 0.0999 }, 0);
  expectScore({ kind: 'numeric', value: 0.5001 }, 0);
  expectScore({ kind: 'numeric', value: Number.NaN }, 0);
  expectScore({ kind: 'numeric', value: Number.POSITIVE_INFINITY }, 0);
});

test('a tolerance of 0 allows for floating-point rounding errors, but nothing more', () => {
  const exactItem = { ...sampleItems.numeric, tolerance: 0 };
  expect(markResponse(exactItem, { kind: 'numeric', value: 0.1 + 0.2 }).isRight).toBe(true);
  expect(markResponse(exactItem, { kind: 'numeric', value: 0.300001 }).isRight).toBe(false);
});

test('a cloze scores the share of blanks that are filled correctly', () => {
  expectScore({ kind: 'cloze', filled: { first: 'right-1', second: 'right-2' } }, 1);
  expectScore({ kind: 'cloze', filled: { first: 'right-1', second: 'wrong-2' } }, 1 / 2);
  expectScore({ kind: 'cloze', filled: { second: 'right-1' } }, 0);
});

test('every score is between 0 and 1, and only a score of 1 is correct', async () => {
  const ids = ['right', 'right-1', 'right-2', 'right-3', 'wrong-1', 'wrong-2', 'a', 'b', 'crash', 'cut', 'other'];
  const id = fc.constantFrom(...ids);
  const responses: fc.Arbitrary<QuestionResponse> = fc.oneof(
    fc.record({ kind: fc.constantFrom('single' as const, 'predict' as const, 'hot-spot' as const), chosen: id }),
    fc.record({ kind: fc.constant('multiple' as const), chosen: fc.array(id) }),
    fc.record({ kind: fc.constant('ordering' as const), order: fc.array(id) }),
    fc.record({ kind: fc.constant('matching' as const), matches: fc.dictionary(id, id) }),
    fc.record({ kind: fc.constant('numeric' as const), value: fc.double() }),
    fc.record({ kind: fc.constant('cloze' as const), filled: fc.dictionary(fc.constantFrom('first', 'second'), id) }),
  );
  await fc.assert(
    fc.property(responses, (response) => {
      const { isRight, score } = markResponse(sampleItems[response.kind], response);
      expect(score).toBeGreaterThanOrEqual(0);
      expect(score).toBeLessThanOrEqual(1);
      expect(isRight).toBe(score === 1);
    }),
  );
});

test('a response of the wrong kind throws, because it’s a bug rather than a wrong answer', () => {
  expect(() => markResponse(sampleItems.single, { kind: 'numeric', value: 1 })).toThrow('does not answer');
});
