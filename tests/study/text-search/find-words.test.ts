import { expect, test } from 'vitest';
import { normalized, hasWordBeginning, wordsIn } from '#study/text-search/find-words.ts';

test('a search ignores accents, capitals, and the shapes of apostrophes and dashes', () => {
  expect(normalized('Café — Brewer’s')).toBe("cafe - brewer's");
});

test('spaces separate words, and are not words themselves', () => {
  expect(wordsIn('  Leader   election ')).toEqual(['leader', 'election']);
  expect(wordsIn('   ')).toEqual([]);
});

test('a search finds the beginnings of words, but not their middles', () => {
  expect(hasWordBeginning('single-leader replication', 'lead')).toBe(true);
  expect(hasWordBeginning('single-leader replication', 'eader')).toBe(false);
  expect(hasWordBeginning('unlease a lease', 'lease')).toBe(true);
  expect(hasWordBeginning('unlease', 'lease')).toBe(false);
});
