import { expect } from 'vitest';
import { assert } from '#base/assert.ts';
import { moveTheKeys } from '#study/drills/families/move-the-keys.ts';
import { testFamily } from '../family-properties.ts';

/** Walks round the ring one place at a time. */
function holdersOf(key: number, points: readonly number[], copies: number): string {
  const met: number[] = [];
  for (let place = key; met.length < copies; place = (place + 1) % 100) if (points.includes(place)) met.push(place);
  return met.join();
}

testFamily(moveTheKeys, ({ staying, changing, keys, copies }, _offered, { solution }) => {
  const moved = keys.filter(
    (key) => holdersOf(key, staying, copies) !== holdersOf(key, [...staying, ...changing], copies),
  );
  assert(solution?.picture?.kind === 'network', 'the solution shows the ring');
  const { nodes, places = [] } = solution.picture;
  const [top, sides, bottom] = [...places].map((row) => row.match(/\d+/g)!.map(Number));
  expect([...top!, sides![1], ...bottom!.toReversed(), sides![0]]).toEqual(
    [...staying, ...changing, ...keys].toSorted((one, other) => one - other),
  );
  expect(nodes.filter(({ tone }) => tone).map(({ label }) => Number(label))).toEqual(moved);
  return [`${moved.length} of 6`];
});
