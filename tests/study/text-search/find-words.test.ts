import { expect, test } from 'vitest';
import { normaliseForSearch, hasWordWithPrefix, splitQueryWords } from '#study/text-search/find-words.ts';

test('a search ignores accents, capitals, and the shapes of apostrophes and dashes', () => {
  expect(normaliseForSearch('Café — Brewer’s')).toBe("cafe - brewer's");
});

test('spaces separate words, and are not words themselves', () => {
  expect(splitQueryWords('  Leader   election ')).toEqual(['leader', 'election']);
  expect(splitQueryWords('   ')).toEqual([]);
});

test('a search finds the beginnings of words, but not their middles', () => {
  expect(hasWordWithPrefix('single-leader replication', 'lead')).toBe(true);
  expect(hasWordWithPrefix('single-leader replication', 'eader')).toBe(false);
  expect(hasWordWithPrefix('unlease a lease', 'lease')).toBe(true);
  expect(hasWordWithPrefix('unlease', 'lease')).toBe(false);
});
