import { describe, expect, test } from 'vitest';
import { formatIssue } from '#authoring/issue.ts';
import { lintCourse } from '#authoring/lint/lint-course.ts';
import { findToleratedIssues } from '#authoring/lint/warnings.ts';
import { parseFixture, type CourseFixture } from '../fixture.ts';
import { getFixtureStep, stepsFixture } from '../steps-fixture.ts';

const buildPicture = (kind: string, cells: readonly string[]) => ({
  kind,
  meaning: 'The quays.',
  columns: ['n', 's'].map((id) => ({ id, label: id })),
  rows: [{ id: 'quay', label: 'quay', cells }],
});

/** Adds a table with two data columns to the fixture, with `cells` as one of its rows. */
type AddTable = (fixture: CourseFixture, cells: string[]) => unknown;

function findRowProblems(addTable: AddTable, cells: string[], isStrict: boolean) {
  const fixture = stepsFixture();
  if (isStrict) fixture.track.isStrict = true;
  addTable(fixture, cells);
  const course = parseFixture(fixture);
  const [issues, warnings] = [lintCourse(course), findToleratedIssues(course)].map((problems) =>
    problems.map(formatIssue).filter((line) => line.includes('the row')),
  );
  return { issues, warnings };
}

describe.each<[string, AddTable]>([
  [
    'a step',
    (fixture, cells) => Object.assign(getFixtureStep(fixture, 'how-deep'), { picture: buildPicture('table', cells) }),
  ],
  [
    'a text',
    ({ section }, cells) =>
      section.atWork?.push({
        kind: 'table',
        id: 'quays',
        head: ['quay', 'n', 's'],
        rows: [
          ['a', '1', '2'],
          ['b', ...cells],
        ],
      }),
  ],
])('in the table of %s', (_, addTable) => {
  const missingCellMessages = [expect.stringContaining('nothing to show')];

  test('a row with a missing or extra cell fails a strict course', () => {
    expect(findRowProblems(addTable, ['1', '–'], true).issues).toEqual([]);
    expect(findRowProblems(addTable, ['1'], true).issues).toEqual(missingCellMessages);
    expect(findRowProblems(addTable, ['1', '2', '3'], true).issues).toEqual([
      expect.stringContaining('but there are only'),
    ]);
  });

  test('a non-strict course gets a warning about a missing cell', () => {
    expect(findRowProblems(addTable, ['1'], false)).toEqual({ issues: [], warnings: missingCellMessages });
  });
});

test('a log may have fewer cells than there are columns', () => {
  const addTable: AddTable = (fixture, cells) =>
    Object.assign(getFixtureStep(fixture, 'how-deep'), { picture: buildPicture('logs', cells) });
  expect(findRowProblems(addTable, ['1'], true)).toEqual({ issues: [], warnings: [] });
});
