import { expect, test } from 'vitest';
import { formatIssue } from '#authoring/issue.ts';
import { findAdvisoryWarnings } from '#authoring/lint/warnings.ts';
import type { Source } from '#content/reference/source.ts';
import { parseFixture, lintFixtureAfter, fixturePaths, validFixture, type CourseFixture } from '../fixture.ts';

const pilot: Source = {
  id: 'pilot-2000',
  title: 'The Pilot’s Almanac',
  author: 'Ada Quay',
  year: 2000,
  kind: 'book',
  checked: '2026-11-22',
  provenance: 'primary',
};

/** None of these changes is an error. */
function warningsAfter(change: (fixture: CourseFixture) => void): string[] {
  expect(lintFixtureAfter(change)).toEqual([]);
  const fixture = validFixture();
  change(fixture);
  return findAdvisoryWarnings(parseFixture(fixture)).map(formatIssue);
}

test('a source that is not in the file of its kind gets a warning', () => {
  expect(warningsAfter(({ sources }) => sources.push({ ...pilot, kind: 'paper' }))).toEqual([
    `${fixturePaths.sources}: sources[1].kind: a source of the kind paper belongs in sources/papers.json`,
  ]);
});

test('sources that are not sorted by id get a warning', () => {
  expect(warningsAfter(({ sources }) => sources.push(pilot))).toEqual([]);
  expect(warningsAfter(({ sources }) => sources.unshift(pilot))).toEqual([
    `${fixturePaths.sources}: sources[1].id: harbour-1999 comes before pilot-2000, because the ids are in alphabetical order`,
  ]);
});
