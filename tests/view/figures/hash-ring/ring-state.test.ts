import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { allServers, KEY_COUNT, pointsOf, type Rule } from '#view/figures/hash-ring/placement.ts';
import { changeWords, placeKeys, startingRing, toggleServer } from '#view/figures/hash-ring/ring-state.ts';

const blockWith = (prefix: string) =>
  ({ kind: 'hash-ring', id: 'ring', title: 'Ring', keyPrefix: `${prefix}:`, serverPrefix: prefix }) as const;
const prefixes = Array.from({ length: 100 }, (_, index) => `shop${index}`);
const mean = (values: readonly number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;
const afterD = (prefix: string, rule: Rule) =>
  placeKeys(blockWith(prefix), toggleServer({ ...startingRing, rule }, 'D'));

test('on a ring, a key belongs to the next point clockwise, and only the keys of the changed server move', () => {
  const rules = fc.constantFrom<Rule>('one-point', 'many-points');
  const taps = fc.array(fc.constantFrom(...allServers), { minLength: 1 });
  fc.assert(
    fc.property(fc.constantFrom(...prefixes), rules, taps, (prefix, rule, tapped) => {
      const state = tapped.reduce(toggleServer, { ...startingRing, rule });
      const points = pointsOf(prefix, state.servers, rule);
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

test.each<[Rule, number]>([
  ['remainder', 0.75],
  ['one-point', 0.25],
  ['many-points', 0.25],
])('with the rule %s, a fourth server moves a share of %f on average', (rule, share) => {
  const moved = prefixes.map((prefix) => afterD(prefix, rule).filter(({ movedFrom }) => movedFrom).length / KEY_COUNT);
  expect(mean(moved)).toBeCloseTo(share, 1);
});

test('many points make the largest share smaller', () => {
  const largest = (rule: Rule) =>
    mean(
      prefixes
        .map((prefix) => afterD(prefix, rule))
        .map((keys) => Math.max(...allServers.map((server) => keys.filter(({ owner }) => owner === server).length))),
    );
  expect(largest('many-points')).toBeLessThan(0.75 * largest('one-point'));
});

test('the last server stays, and has every key', () => {
  const state = (['A', 'B', 'C'] as const).reduce(toggleServer, startingRing);
  const keys = placeKeys(blockWith('shop'), state);
  expect(keys.every(({ owner }) => owner === 'C')).toBe(true);
  expect(changeWords(state, keys)).toMatch(/^B left, and \d+ of 60 keys moved, from B to C\.$/);
});
