import { expect, test } from 'vitest';
import type { Source } from '#content/reference/source.ts';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';

const buildSource = (id: string): Source => ({
  id,
  title: id,
  author: 'A',
  year: 2000,
  kind: 'book',
  checked: '2026-01-01',
  provenance: 'primary',
});
const sources = ['a', 'b', 'c', 'd'].map(buildSource);
const listCitedIds = (texts: readonly string[], listedIds?: readonly string[]) =>
  listCitedSources([texts, listedIds], sources).map(({ id }) => id);

test('sources appear once each, in citation order, followed by any that are listed but not cited', () => {
  expect(listCitedIds(['One [@c] and [@a].', 'Again [@c].'], ['a', 'd'])).toEqual(['c', 'a', 'd']);
});

test('a source that does not exist is left out', () => {
  expect(listCitedIds(['Gone [@z].'])).toEqual([]);
});
