import { expect, test } from 'vitest';
import { findTrap } from '#study/assessment/kinds/numeric.ts';
import type { ItemOf } from '#content/questions/item.ts';
import { sampleItems } from '../sample-items.ts';

/** How many millions of local calls of 5 ns fit into 150 ms. */
const localCalls: ItemOf<'numeric'> = {
  ...sampleItems.numeric,
  answer: 30,
  tolerance: 1,
  traps: [0.1, 0.03, 15, 60].map((value) => ({ value, why: `Why not ${value}.` })),
};

function check(value: number, trap: number | undefined, item = localCalls): void {
  expect(findTrap(item, value)?.value).toBe(trap);
}

test('a known mistake explains its own number and those near it, within the tolerance of the right answer', () => {
  check(0.1, 0.1);
  check(15.4, 15);
  check(58, 60);
});

test('a small mistake does not explain a number that is only near it because the right answer has a large tolerance', () => {
  check(1, undefined);
  check(0.5, undefined);
  check(0, undefined);
  check(16, undefined);
});

test('if the right answer has no tolerance or is 0, a known mistake explains only its exact number', () => {
  const exact = { ...localCalls, tolerance: 0 };
  check(15, 15, exact);
  check(15.1, undefined, exact);
  check(15.1, undefined, { ...localCalls, answer: 0 });
});

test('if a number is near two known mistakes, the nearer one explains it', () => {
  const close = { ...localCalls, traps: [20, 20.5].map((value) => ({ value, why: '' })) };
  check(20.2, 20, close);
  check(20.3, 20.5, close);
});
