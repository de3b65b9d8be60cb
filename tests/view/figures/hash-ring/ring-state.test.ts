import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  allRingServers,
  KEY_COUNT,
  computeServerPoints,
  type PlacementRule,
} from '#view/figures/hash-ring/placement.ts';
import { describeRingChange, placeKeys, initialRingState, toggleServer } from '#view/figures/hash-ring/ring-state.ts';

const buildRingBlock = (prefix: string) =>
  ({ kind: 'hash-ring', id: 'ring', title: 'Ring', keyPrefix: `${prefix}:`, serverPrefix: prefix }) as const;
/** Each prefix gives the keys and servers different hashes, so the tests can average over many rings. */
const prefixes = Array.from({ length: 100 }, (_, index) => `shop${index}`);
const mean = (values: readonly number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;
/** Places the keys after a fourth server, D, has joined the ring. */
const placeKeysAfterAddingD = (prefix: string, rule: PlacementRule) =>
  placeKeys(buildRingBlock(prefix), toggleServer({ ...initialRingState, rule }, 'D'));

test('on a ring, a key belongs to the next point clockwise, and only the changed server’s keys move', async () => {
  const rules = fc.constantFrom<PlacementRule>('one-point', 'many-points');
  const toggleSequences = fc.array(fc.constantFrom(...allRingServers), { minLength: 1 });
  await fc.assert(
    fc.property(fc.constantFrom(...prefixes), rules, toggleSequences, (prefix, rule, toggledServers) => {
      const state = toggledServers.reduce(toggleServer, { ...initialRingState, rule });
      const points = computeServerPoints(prefix, state.servers, rule);
      for (const { hash, owner, movedFrom } of placeKeys(buildRingBlock(prefix), state)) {
        // Hashes have 53 bits, so the distance wraps around the ring at 2^53.
        const clockwiseDistance = (point: { hash: number }) => BigInt.asUintN(53, BigInt(point.hash - hash));
        expect(owner).toBe(
          points.reduce((nearest, point) => (clockwiseDistance(point) < clockwiseDistance(nearest) ? point : nearest))
            .server,
        );
        if (movedFrom || owner === state.lastToggledServer) {
          expect([owner, movedFrom]).toContain(state.lastToggledServer);
        }
        if (owner === state.lastToggledServer) expect(movedFrom).toBeDefined();
      }
    }),
    { seed: 42, numRuns: 50 },
  );
});

test.each<[PlacementRule, number]>([
  // With the remainder rule, a key only stays if its hash gives the same server modulo 3 and modulo 4, which a quarter
  // do. On a ring, only the new server's quarter moves.
  ['remainder', 0.75],
  ['one-point', 0.25],
  ['many-points', 0.25],
])('with the %s rule, adding a fourth server moves %f of the keys on average', (rule, expectedShare) => {
  const movedShares = prefixes.map(
    (prefix) => placeKeysAfterAddingD(prefix, rule).filter(({ movedFrom }) => movedFrom).length / KEY_COUNT,
  );
  expect(mean(movedShares)).toBeCloseTo(expectedShare, 1);
});

test('giving each server many points reduces the busiest server’s share', () => {
  const computeMeanMaxLoad = (rule: PlacementRule) =>
    mean(
      prefixes
        .map((prefix) => placeKeysAfterAddingD(prefix, rule))
        .map((keys) =>
          Math.max(...allRingServers.map((server) => keys.filter(({ owner }) => owner === server).length)),
        ),
    );
  expect(computeMeanMaxLoad('many-points')).toBeLessThan(0.75 * computeMeanMaxLoad('one-point'));
});

test('the last server can’t be removed, and owns every key', () => {
  const state = (['A', 'B', 'C'] as const).reduce(toggleServer, initialRingState);
  const keys = placeKeys(buildRingBlock('shop'), state);
  expect(keys.every(({ owner }) => owner === 'C')).toBe(true);
  expect(describeRingChange(state, keys)).toMatch(/^B left, and \d+ of 60 keys moved, from B to C\.$/);
});
