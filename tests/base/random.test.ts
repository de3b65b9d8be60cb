import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { hashText, createRandom, shuffle } from '#base/random.ts';

test('the same seed gives the same numbers, each at least 0 and below 1', () => {
  fc.assert(
    fc.property(fc.integer(), (seed) => {
      const one = createRandom(seed);
      const other = createRandom(seed);
      for (let draw = 0; draw < 20; draw++) {
        const number = one();
        expect(number).toBe(other());
        expect(number).toBeGreaterThanOrEqual(0);
        expect(number).toBeLessThan(1);
      }
    }),
  );
});

test('shuffling keeps every value once, and does not change the original list', () => {
  fc.assert(
    fc.property(fc.array(fc.integer()), fc.integer(), (values, seed) => {
      const before = [...values];
      const after = shuffle(values, createRandom(seed));
      expect(values).toEqual(before);
      expect(after.toSorted((one, other) => one - other)).toEqual(before.toSorted((one, other) => one - other));
      expect(shuffle(values, createRandom(seed))).toEqual(after);
    }),
  );
});

test('a shuffle gives every order about equally often', () => {
  const random = createRandom(7);
  const counts = new Map<string, number>();
  for (let draw = 0; draw < 6000; draw++) {
    const order = shuffle(['a', 'b', 'c'], random).join('');
    counts.set(order, (counts.get(order) ?? 0) + 1);
  }
  expect(counts.size).toBe(6);
  for (const count of counts.values()) expect(Math.abs(count - 1000)).toBeLessThan(120);
});

test('the hash of a text is the FNV-1a hash, as published', () => {
  expect(hashText('')).toBe(0x811c9dc5);
  expect(hashText('a')).toBe(0xe40c292c);
  expect(hashText('foobar')).toBe(0xbf9cf968);
});
