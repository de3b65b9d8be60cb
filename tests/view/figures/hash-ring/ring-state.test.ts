import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  allRingServers,
  KEY_COUNT,
  computeServerPoints,
  type PlacementRule,
} from '#view/figures/hash-ring/placement.ts';
import { describeRingChange, placeKeys, initialRingState, toggleServer } from '#view/figures/hash-ring/ring-state.ts';

const blockWith = (prefix: string) =>
  ({ kind: 'hash-ring', id: 'ring', title: 'Ring', keyPrefix: `${prefix}:`, serverPrefix: prefix }) as const;
const prefixes = Array.from({ length: 100 }, (_, index) => `shop${index}`);
const mean = (values: readonly number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;
const afterD = (prefix: string, rule: PlacementRule) =>
  placeKeys(blockWith(prefix), toggleServer({ ...initialRingState, rule }, 'D'));

test('on a ring, a key belongs to the next point clockwise, and only the keys of the changed server move', () => {
  const rules = fc.constantFrom<PlacementRule>('one-point', 'many-points');
  const taps = fc.array(fc.constantFrom(...allRingServers), { minLength: 1 });
  fc.assert(
    fc.property(fc.constantFrom(...prefixes), rules, taps, (prefix, rule, tapped) => {
      const state = tapped.reduce(toggleServer, { ...initialRingState, rule });
      const points = computeServerPoints(prefix, state.servers, rule);
      for (const { hash, owner, movedFrom } of placeKeys(blockWith(prefix), state)) {
        const ahead = (point: { hash: number }) => BigInt.asUintN(53, BigInt(point.hash - hash));
        expect(owner).toBe(points.reduce((best, point) => (ahead(point) < ahead(best) ? point : best)).server);
        if (movedFrom || owner === state.changed) expect([owner, movedFrom]).toContain(state.changed);
        if (owner === state.changed) expect(movedFrom).toBeDefined();
      }
    }),
    { seed: 42, numRuns: 50 },
  );
});

test.each<[PlacementRule, number]>([
  ['remainder', 0.75],
  ['one-point', 0.25],
  ['many-points', 0.25],
])('with the rule %s, a fourth server moves a share of %f on average', (rule, share) => {
  const moved = prefixes.map((prefix) => afterD(prefix, rule).filter(({ movedFrom }) => movedFrom).length / KEY_COUNT);
  expect(mean(moved)).toBeCloseTo(share, 1);
});

test('many points make the largest share smaller', () => {
  const largest = (rule: PlacementRule) =>
    mean(
      prefixes
        .map((prefix) => afterD(prefix, rule))
        .map((keys) =>
          Math.max(...allRingServers.map((server) => keys.filter(({ owner }) => owner === server).length)),
        ),
    );
  expect(largest('many-points')).toBeLessThan(0.75 * largest('one-point'));
});

test('the last server stays, and has every key', () => {
  const state = (['A', 'B', 'C'] as const).reduce(toggleServer, initialRingState);
  const keys = placeKeys(blockWith('shop'), state);
  expect(keys.every(({ owner }) => owner === 'C')).toBe(true);
  expect(describeRingChange(state, keys)).toMatch(/^B left, and \d+ of 60 keys moved, from B to C\.$/);
});
