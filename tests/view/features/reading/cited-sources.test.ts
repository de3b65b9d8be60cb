import { expect, test } from 'vitest';
import type { Source } from '#content/reference/source.ts';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';

const source = (id: string): Source => ({
  id,
  title: id,
  author: 'A',
  year: 2000,
  kind: 'book',
  checked: '2026-01-01',
  provenance: 'primary',
});
const sources = ['a', 'b', 'c', 'd'].map(source);
const order = (texts: readonly string[], named?: readonly string[]) =>
  listCitedSources([texts, named], sources).map(({ id }) => id);

test('sources are numbered in the order of their citations, followed by those that are only listed, and each appears once', () => {
  expect(order(['One [@c] and [@a].', 'Again [@c].'], ['a', 'd'])).toEqual(['c', 'a', 'd']);
});

test('a source that does not exist is left out', () => {
  expect(order(['Gone [@z].'])).toEqual([]);
});
