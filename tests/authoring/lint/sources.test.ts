import { expect, test } from 'vitest';
import { formatIssue } from '#authoring/issue.ts';
import { findAdvisoryWarnings } from '#authoring/lint/warnings.ts';
import type { Source } from '#content/reference/source.ts';
import { parseFixture, lintFixtureAfter, fixturePaths, validFixture, type CourseFixture } from '../fixture.ts';

const pilotSource: Source = {
  id: 'pilot-2000',
  title: 'The Pilot’s Almanac',
  author: 'Ada Quay',
  year: 2000,
  kind: 'book',
  checked: '2026-11-22',
  provenance: 'primary',
};

/** Expects the edit to cause no errors, and returns the warnings that it causes. */
function findWarningsAfter(editFixture: (fixture: CourseFixture) => void): string[] {
  expect(lintFixtureAfter(editFixture)).toEqual([]);
  const fixture = validFixture();
  editFixture(fixture);
  return findAdvisoryWarnings(parseFixture(fixture)).map(formatIssue);
}

test('a source in the wrong file for its kind gets a warning', () => {
  expect(findWarningsAfter(({ sources }) => sources.push({ ...pilotSource, kind: 'paper' }))).toEqual([
    `${fixturePaths.sources}: sources[1].kind: a source of the kind paper belongs in sources/papers.json`,
  ]);
});

test('sources that aren’t sorted by ID get a warning', () => {
  expect(findWarningsAfter(({ sources }) => sources.push(pilotSource))).toEqual([]);
  expect(findWarningsAfter(({ sources }) => sources.unshift(pilotSource))).toEqual([
    `${fixturePaths.sources}: sources[1].id: harbour-1999 comes before pilot-2000, because the ids are in alphabetical order`,
  ]);
});
