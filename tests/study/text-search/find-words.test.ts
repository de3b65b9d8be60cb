import { expect, test } from 'vitest';
import { normaliseForSearch, hasWordWithPrefix, splitQueryWords } from '#study/text-search/find-words.ts';

test('a search ignores accents, capitals, and differences between apostrophes and between dashes', () => {
  expect(normaliseForSearch('Café — Brewer’s')).toBe("cafe - brewer's");
});

test('spaces separate words, and aren’t words themselves', () => {
  expect(splitQueryWords('  Leader   election ')).toEqual(['leader', 'election']);
  expect(splitQueryWords('   ')).toEqual([]);
});

test('a search matches the start of a word, but not the middle', () => {
  expect(hasWordWithPrefix('single-leader replication', 'lead')).toBe(true);
  expect(hasWordWithPrefix('single-leader replication', 'eader')).toBe(false);
  expect(hasWordWithPrefix('unlease a lease', 'lease')).toBe(true);
  expect(hasWordWithPrefix('unlease', 'lease')).toBe(false);
});
