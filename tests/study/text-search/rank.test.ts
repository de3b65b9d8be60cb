import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findBestPassage } from '#study/text-search/best-passage.ts';
import type { SearchDocument } from '#study/text-search/search-documents.ts';
import { searchCourse } from '#study/text-search/rank.ts';
import { buildIndexAtOnce } from '#tests/support/course-index.ts';

const ranked = (all: readonly SearchDocument[], query: string, synonyms: string[][] = []) =>
  searchCourse(buildIndexAtOnce(all, synonyms), query).found;

const entry = (title: string, { text, ...more }: Partial<SearchDocument> & { text?: string } = {}): SearchDocument => ({
  kind: 'concept',
  title,
  path: `/${title}/`,
  words: '',
  about: '',
  passages: text === undefined ? [] : [{ id: 'only', text }],
  ...more,
});
const titles = (entries: readonly SearchDocument[]) => entries.map(({ title }) => title);

const index = [
  entry('Clocks', { text: 'What a lease rests on.' }),
  entry('Locks', { keywords: ['mutual exclusion lease'] }),
  entry('Kubernetes Lease'),
  entry('Lease renewal'),
  entry('Lease'),
];

test('an exact title comes first, then titles that begin with the query, titles that contain it, keywords, and descriptions', () => {
  expect(titles(ranked(index, 'lease'))).toEqual(['Lease', 'Lease renewal', 'Kubernetes Lease', 'Locks', 'Clocks']);
});

test('a short query finds only what has all its words', () => {
  expect(titles(ranked(index, 'lease mutual'))).toEqual(['Locks']);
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

test('equally good results are sorted by their titles', () => {
  const entries = [entry('Time'), entry('Tide'), entry('Tile')];
  expect(titles(ranked(entries, 'ti'))).toEqual(['Tide', 'Tile', 'Time']);
});

test('a synonym finds a text, which comes after one with the typed word', () => {
  const entries = [entry('Ships', { text: 'A vessel sinks.' }), entry('Boats', { text: 'A ferry sinks.' })];
  expect(titles(ranked(entries, 'ferry'))).toEqual(['Boats']);
  expect(titles(ranked(entries, 'ferry', [['vessel', 'ferry']]))).toEqual(['Boats', 'Ships']);
  expect(titles(ranked(entries, 'went down', [['sink', 'went down']]))).toHaveLength(2);
});

test('kinds are mixed by how well they match, and so are the learner’s own texts', () => {
  const entries = [
    entry('Tides', { kind: 'section', text: 'Anchor the ferry in a storm.' }),
    entry('Knots', { kind: 'section', text: 'Every ferry has knots.' }),
    entry('Harbour', { kind: 'record', text: 'A storm tore the anchor from a ferry.' }),
  ];
  const own = [
    entry('Mine', { kind: 'note', text: 'Which anchor for a storm? Ask on the ferry.' }),
    entry('Other', { kind: 'note', text: 'Buy milk.' }),
  ];
  const { found } = searchCourse(buildIndexAtOnce(entries, []), 'where do I anchor a ferry in a storm', {
    hasWord: () => false,
    findCandidates: () => own,
  });
  expect(titles(found.slice(0, 3))).toEqual(['Mine', 'Tides', 'Harbour']);
  expect(titles(found)).not.toContain('Other');
});

test('a result quotes the sentence that answers, and not the one that asks', () => {
  const tides = entry('Tides', {
    text: 'Ships wait. Why does the water rise? The moon makes the water rise. Then they sail.',
  });
  const { terms } = searchCourse(buildIndexAtOnce([tides], []), 'why does water rise');
  expect(findBestPassage(tides, terms)).toEqual({
    id: 'only',
    text: 'The moon makes the water rise. Then they sail.',
  });
});

const word = fc.constantFrom('lease', 'lock', 'leader', 'clock', 'quorum', 'le', 'CRDTs');
const text = fc.array(word, { maxLength: 4 }).map((words) => words.join(' '));
const entries = fc.array(
  fc.record({ title: text, words: text, text }).map(({ title, ...more }) => entry(title, more)),
  { maxLength: 8 },
);

test('whatever has a word is found by it, and only once', () => {
  fc.assert(
    fc.property(entries, word, (all, query) => {
      const found = ranked(all, query);
      const having = all.filter(({ title, words, passages }) =>
        `${title} ${words} ${passages[0]?.text}`.split(' ').includes(query),
      );
      expect(having.every((one) => found.includes(one))).toBe(true);
      expect(new Set(found).size).toBe(found.length);
    }),
  );
});

test('no query makes the search fail', () => {
  const built = buildIndexAtOnce(index, [['lease', 'time to live']]);
  fc.assert(fc.property(fc.string({ unit: 'grapheme' }), (query) => Array.isArray(searchCourse(built, query).found)));
  expect(searchCourse(built, 'constructor __proto__').found).toEqual([]);
});

test('a sentence leaves out entries that match it far worse than the best one', () => {
  const entries = [entry('Lease renewal timeout'), entry('Clocks', { text: 'What a lease rests on.' })];
  expect(titles(ranked(entries, 'lease'))).toContain('Clocks');
  expect(titles(ranked(entries, 'what is a lease renewal timeout'))).toEqual(['Lease renewal timeout']);
});

test('if no entry has all the words, the results are those that have some', () => {
  expect(titles(ranked(index, 'renewal submarine'))).toEqual(['Lease renewal']);
});
