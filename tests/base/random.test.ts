import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { hashText, createRandom, shuffle } from '#base/random.ts';

test('the same seed produces the same numbers, all at least 0 and below 1', async () => {
  await fc.assert(
    fc.property(fc.integer(), (seed) => {
      const random = createRandom(seed);
      const sameSeedRandom = createRandom(seed);
      for (let draw = 0; draw < 20; draw++) {
        const number = random();
        expect(number).toBe(sameSeedRandom());
        expect(number).toBeGreaterThanOrEqual(0);
        expect(number).toBeLessThan(1);
      }
    }),
  );
});

test('shuffling keeps every value once, and does not change the original list', async () => {
  await fc.assert(
    fc.property(fc.array(fc.integer()), fc.integer(), (values, seed) => {
      const original = [...values];
      const shuffled = shuffle(values, createRandom(seed));
      expect(values).toEqual(original);
      expect(shuffled.toSorted((a, b) => a - b)).toEqual(original.toSorted((a, b) => a - b));
      expect(shuffle(values, createRandom(seed))).toEqual(shuffled);
    }),
  );
});

test('a shuffle produces every permutation about equally often', () => {
  const random = createRandom(7);
  const counts = new Map<string, number>();
  for (let draw = 0; draw < 6000; draw++) {
    const order = shuffle(['a', 'b', 'c'], random).join('');
    counts.set(order, (counts.get(order) ?? 0) + 1);
  }
  expect(counts.size).toBe(6);
  // There are six permutations, so each should come up about 1,000 times in 6,000 draws.
  for (const count of counts.values()) expect(Math.abs(count - 1000)).toBeLessThan(120);
});

test('hashText matches the published FNV-1a test vectors', () => {
  expect(hashText('')).toBe(0x811c9dc5);
  expect(hashText('a')).toBe(0xe40c292c);
  expect(hashText('foobar')).toBe(0xbf9cf968);
});
