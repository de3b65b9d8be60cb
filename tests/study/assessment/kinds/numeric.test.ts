import { expect, test } from 'vitest';
import { findTrap } from '#study/assessment/kinds/numeric.ts';
import type { ItemOf } from '#content/questions/item.ts';
import { sampleItems } from '../sample-items.ts';

/** Asks how many millions of 5 ns local calls fit into 150 ms. A trap is the result of a known mistake. */
const localCallsItem: ItemOf<'numeric'> = {
  ...sampleItems.numeric,
  answer: 30,
  tolerance: 1,
  traps: [0.1, 0.03, 15, 60].map((value) => ({ value, why: `Why not ${value}.` })),
};

/** Expects `value` to match the trap whose value is `trapValue`, or to match no trap if that's `undefined`. */
function expectTrap(value: number, trapValue: number | undefined, item = localCallsItem): void {
  expect(findTrap(item, value)?.value).toBe(trapValue);
}

test('a trap matches its own value and nearby values, using the correct answer’s relative tolerance', () => {
  // The tolerance is 1 in 30, so the trap 15 matches within 0.5 and the trap 60 within 2.
  expectTrap(0.1, 0.1);
  expectTrap(15.4, 15);
  expectTrap(58, 60);
});

test('the tolerance is scaled to the size of the trap, so a small trap doesn’t match values that are relatively far from it', () => {
  expectTrap(1, undefined);
  expectTrap(0.5, undefined);
  expectTrap(0, undefined);
  expectTrap(16, undefined);
});

test('if the correct answer is 0 or has no tolerance, a trap only matches its exact value', () => {
  const exactItem = { ...localCallsItem, tolerance: 0 };
  expectTrap(15, 15, exactItem);
  expectTrap(15.1, undefined, exactItem);
  expectTrap(15.1, undefined, { ...localCallsItem, answer: 0 });
});

test('a value near two traps matches the nearer one', () => {
  const itemWithCloseTraps = { ...localCallsItem, traps: [20, 20.5].map((value) => ({ value, why: '' })) };
  expectTrap(20.2, 20, itemWithCloseTraps);
  expectTrap(20.3, 20.5, itemWithCloseTraps);
});
