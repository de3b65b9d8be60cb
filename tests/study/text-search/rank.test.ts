import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findBestPassage } from '#study/text-search/best-passage.ts';
import type { SearchDocument } from '#study/text-search/search-documents.ts';
import { searchCourse } from '#study/text-search/rank.ts';
import { buildIndexAtOnce } from '#tests/support/course-index.ts';

const search = (documents: readonly SearchDocument[], query: string, synonyms: string[][] = []) =>
  searchCourse(buildIndexAtOnce(documents, synonyms), query).matches;

const buildDocument = (
  title: string,
  { text, ...overrides }: Partial<SearchDocument> & { text?: string } = {},
): SearchDocument => ({
  kind: 'concept',
  title,
  path: `/${title}/`,
  words: '',
  about: '',
  passages: text === undefined ? [] : [{ id: 'only', text }],
  ...overrides,
});
const getTitles = (documents: readonly SearchDocument[]) => documents.map(({ title }) => title);

const sampleDocuments = [
  buildDocument('Clocks', { text: 'What a lease rests on.' }),
  buildDocument('Locks', { keywords: ['mutual exclusion lease'] }),
  buildDocument('Kubernetes Lease'),
  buildDocument('Lease renewal'),
  buildDocument('Lease'),
];

test('an exact title comes first, then titles that begin with the query, titles that contain it, keywords, and body text', () => {
  expect(getTitles(search(sampleDocuments, 'lease'))).toEqual([
    'Lease',
    'Lease renewal',
    'Kubernetes Lease',
    'Locks',
    'Clocks',
  ]);
});

test('a short query only finds documents that have all its words', () => {
  expect(getTitles(search(sampleDocuments, 'lease mutual'))).toEqual(['Locks']);
});

test('a title that starts with the query ranks above one that has the same words elsewhere', () => {
  const documents = [buildDocument('Election without a leader'), buildDocument('Leader election')];
  expect(getTitles(search(documents, 'leader elec'))).toEqual(['Leader election', 'Election without a leader']);
});

test('the search ignores capitals, accents and extra spaces', () => {
  expect(getTitles(search([buildDocument('Café')], ' CAFE '))).toEqual(['Café']);
});

test.each(['mutaul', 'mutal', 'muttual', 'mutuel', 'exklusoin', 'locking', 'how do I lock my submarine?'])(
  '“%s” finds the intended document',
  (query) => expect(getTitles(search(sampleDocuments, query))).toEqual(['Locks']),
);

test('a word that appears in the course isn’t corrected', () => {
  expect(getTitles(search(sampleDocuments, 'clocks'))).toEqual(['Clocks']);
});

test('an empty query has no results', () => {
  expect(search(sampleDocuments, '  ')).toEqual([]);
});

test('equally good results are sorted by their titles', () => {
  const documents = [buildDocument('Time'), buildDocument('Tide'), buildDocument('Tile')];
  expect(getTitles(search(documents, 'ti'))).toEqual(['Tide', 'Tile', 'Time']);
});

test('a synonym finds a document, which ranks below one that has the typed word', () => {
  const documents = [
    buildDocument('Ships', { text: 'A vessel sinks.' }),
    buildDocument('Boats', { text: 'A ferry sinks.' }),
  ];
  expect(getTitles(search(documents, 'ferry'))).toEqual(['Boats']);
  expect(getTitles(search(documents, 'ferry', [['vessel', 'ferry']]))).toEqual(['Boats', 'Ships']);
  expect(getTitles(search(documents, 'went down', [['sink', 'went down']]))).toHaveLength(2);
});

test('results of every kind, including the learner’s own writing, are ranked together by relevance', () => {
  const documents = [
    buildDocument('Tides', { kind: 'section', text: 'Anchor the ferry in a storm.' }),
    buildDocument('Knots', { kind: 'section', text: 'Every ferry has knots.' }),
    buildDocument('Harbour', { kind: 'record', text: 'A storm tore the anchor from a ferry.' }),
  ];
  const ownDocuments = [
    buildDocument('Mine', { kind: 'note', text: 'Which anchor for a storm? Ask on the ferry.' }),
    buildDocument('Other', { kind: 'note', text: 'Buy milk.' }),
  ];
  const { matches } = searchCourse(buildIndexAtOnce(documents, []), 'where do I anchor a ferry in a storm', {
    hasWord: () => false,
    findCandidates: () => ownDocuments,
  });
  expect(getTitles(matches.slice(0, 3))).toEqual(['Mine', 'Tides', 'Harbour']);
  expect(getTitles(matches)).not.toContain('Other');
});

test('a result quotes the sentence that answers the query, not the one that asks it', () => {
  const tides = buildDocument('Tides', {
    text: 'Ships wait. Why does the water rise? The moon makes the water rise. Then they sail.',
  });
  const { terms } = searchCourse(buildIndexAtOnce([tides], []), 'why does water rise');
  expect(findBestPassage(tides, terms)).toEqual({
    id: 'only',
    text: 'The moon makes the water rise. Then they sail.',
  });
});

const anyWord = fc.constantFrom('lease', 'lock', 'leader', 'clock', 'quorum', 'le', 'CRDTs');
const anyText = fc.array(anyWord, { maxLength: 4 }).map((words) => words.join(' '));
const anyDocuments = fc.array(
  fc
    .record({ title: anyText, words: anyText, text: anyText })
    .map(({ title, ...overrides }) => buildDocument(title, overrides)),
  { maxLength: 8 },
);

test('every document that contains a word is found by it, exactly once', async () => {
  await fc.assert(
    fc.property(anyDocuments, anyWord, (documents, query) => {
      const results = search(documents, query);
      const documentsWithWord = documents.filter(({ title, words, passages }) =>
        `${title} ${words} ${passages[0]?.text}`.split(' ').includes(query),
      );
      expect(documentsWithWord.every((document) => results.includes(document))).toBe(true);
      expect(new Set(results).size).toBe(results.length);
    }),
  );
});

test('no query makes the search fail', async () => {
  const searchIndex = buildIndexAtOnce(sampleDocuments, [['lease', 'time to live']]);
  await fc.assert(
    fc.property(fc.string({ unit: 'grapheme' }), (query) => Array.isArray(searchCourse(searchIndex, query).matches)),
  );
  expect(searchCourse(searchIndex, 'constructor __proto__').matches).toEqual([]);
});

test('a full-sentence query leaves out documents that match far worse than the best one', () => {
  const documents = [
    buildDocument('Lease renewal timeout'),
    buildDocument('Clocks', { text: 'What a lease rests on.' }),
  ];
  expect(getTitles(search(documents, 'lease'))).toContain('Clocks');
  expect(getTitles(search(documents, 'what is a lease renewal timeout'))).toEqual(['Lease renewal timeout']);
});

test('if no document has all the words, the results are those that have some of them', () => {
  expect(getTitles(search(sampleDocuments, 'renewal submarine'))).toEqual(['Lease renewal']);
});
