import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { SearchEntry } from '#content/compiled.ts';
import { grouped, ranked as rankedIn, resultsFor } from '#text-search/rank.ts';
import { indexWords } from '#text-search/word-index.ts';

const ranked = (all: readonly SearchEntry[], query: string) => rankedIn(indexWords(all), query);

const entry = (title: string, more: Partial<SearchEntry> = {}): SearchEntry => ({
  kind: 'concept',
  title,
  path: `/${title}/`,
  words: '',
  about: '',
  ...more,
});
const titles = (entries: readonly SearchEntry[]) => entries.map(({ title }) => title);

const index = [
  entry('Clocks', { about: 'What a lease rests on.' }),
  entry('Locks', { words: 'mutual exclusion lease' }),
  entry('Kubernetes Lease'),
  entry('Lease renewal'),
  entry('Lease'),
];

test('an exact title comes first, then titles that begin with the query, titles that contain it, keywords, and descriptions', () => {
  expect(titles(ranked(index, 'lease'))).toEqual(['Lease', 'Lease renewal', 'Kubernetes Lease', 'Locks', 'Clocks']);
});

test('an entry matches only if it contains every word of the query', () => {
  expect(titles(ranked(index, 'lease mutual'))).toEqual(['Locks']);
  expect(ranked(index, 'lease submarine')).toEqual([]);
});

test('a title that continues the query comes before one that has its words in other places', () => {
  const entries = [entry('Election without a leader'), entry('Leader election')];
  expect(titles(ranked(entries, 'leader elec'))).toEqual(['Leader election', 'Election without a leader']);
});

test('the search ignores capitals, accents and extra spaces', () => {
  expect(titles(ranked([entry('Café')], ' CAFE '))).toEqual(['Café']);
});

test.each(['mutaul', 'mutal', 'muttual', 'mutuel', 'exklusoin', 'locking', 'how do I lock my submarine?'])(
  '“%s” finds what was meant',
  (query) => expect(titles(ranked(index, query))).toEqual(['Locks']),
);

test('a word that the course has is not corrected', () => {
  expect(titles(ranked(index, 'clocks'))).toEqual(['Clocks']);
});

test('an empty query has no results', () => {
  expect(ranked(index, '  ')).toEqual([]);
});

test('equally good results keep their order', () => {
  const entries = [entry('Tide'), entry('Ties'), entry('Time')];
  expect(titles(ranked(entries, 'ti'))).toEqual(['Tide', 'Ties', 'Time']);
});

test('results are grouped by kind, and the group with the best result comes first', () => {
  const found = ranked(
    [entry('Sections on leases', { kind: 'section' }), entry('Lease'), entry('Leaseholder', { kind: 'section' })],
    'lease',
  );
  expect(grouped(found).map(({ kind, entries }) => [kind, titles(entries)])).toEqual([
    ['concept', ['Lease']],
    ['section', ['Leaseholder', 'Sections on leases']],
  ]);
});

const word = fc.constantFrom('lease', 'lock', 'leader', 'clock', 'quorum', 'le', 'CRDTs');
const text = fc.array(word, { maxLength: 4 }).map((words) => words.join(' '));
const entries = fc.array(
  fc.record({ title: text, words: text, about: text }).map(({ title, ...more }) => entry(title, more)),
  { maxLength: 8 },
);

test('an additional word never adds results', () => {
  fc.assert(
    fc.property(entries, text, word, (all, query, more) => {
      if (query === '') return;
      const before = new Set(ranked(all, query));
      expect(ranked(all, `${query} ${more}`).every((found) => before.has(found))).toBe(true);
    }),
  );
});

test('grouping neither loses nor adds results', () => {
  fc.assert(
    fc.property(entries, text, (all, query) => {
      const found = ranked(all, query);
      const regrouped = grouped(found).flatMap((group) => group.entries);
      expect(new Set(regrouped)).toEqual(new Set(found));
      expect(regrouped).toHaveLength(found.length);
    }),
  );
});

test('a sentence leaves out entries that match it far worse than the best one', () => {
  const entries = [entry('Lease renewal timeout'), entry('Clocks', { about: 'What a lease rests on.' })];
  expect(titles(ranked(entries, 'lease'))).toContain('Clocks');
  expect(titles(ranked(entries, 'what is a lease renewal timeout'))).toEqual(['Lease renewal timeout']);
});

test('if no entry has all the words, the results are those that have some', () => {
  expect(titles(resultsFor(indexWords(index), 'renewal submarine'))).toEqual(['Lease renewal']);
});
