import { expect } from 'vitest';
import { assert } from '#base/assert.ts';
import { moveTheKeys } from '#study/drills/families/move-the-keys.ts';
import { testFamily } from '../family-properties.ts';

/** Returns the positions of the servers that store a key, by walking round the 100-position ring one step at a time. */
function findReplicaPositions(key: number, serverPositions: readonly number[], replicaCount: number): string {
  const positions: number[] = [];
  for (let position = key; positions.length < replicaCount; position = (position + 1) % 100) {
    if (serverPositions.includes(position)) positions.push(position);
  }
  return positions.join();
}

testFamily(moveTheKeys, ({ staying, changing, keys, copies }, _optionTexts, { solution }) => {
  const movedKeys = keys.filter(
    (key) =>
      findReplicaPositions(key, staying, copies) !== findReplicaPositions(key, [...staying, ...changing], copies),
  );
  assert(solution?.picture?.kind === 'network', 'the solution shows the ring');
  const { nodes, places = [] } = solution.picture;
  // The diagram lays the ring out in three rows. Read clockwise, its positions should be in ascending order.
  const [top, sides, bottom] = [...places].map((row) => row.match(/\d+/g)!.map(Number));
  expect([...top!, sides![1], ...bottom!.toReversed(), sides![0]]).toEqual(
    [...staying, ...changing, ...keys].toSorted((a, b) => a - b),
  );
  expect(nodes.filter(({ tone }) => tone).map(({ label }) => Number(label))).toEqual(movedKeys);
  return [`${movedKeys.length} of 6`];
});
