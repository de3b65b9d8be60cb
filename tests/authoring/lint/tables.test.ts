import { describe, expect, test } from 'vitest';
import { formatIssue } from '#authoring/issue.ts';
import { lintCourse } from '#authoring/lint/lint-course.ts';
import { findToleratedIssues } from '#authoring/lint/warnings.ts';
import { addTwin, parseFixture, getFixtureItem, type CourseFixture } from '../fixture.ts';
import { getFixtureStep, stepsFixture } from '../steps-fixture.ts';

const gridOf = (cells: readonly string[]) => ({
  caption: 'Ferries',
  columns: ['north', 'south'],
  rows: [{ name: 'quay', cells: cells.map((text) => ({ text })) }],
});
const pictureOf = (kind: string, cells: readonly string[]) => ({
  kind,
  meaning: 'The quays.',
  columns: ['n', 's'].map((id) => ({ id, label: id })),
  rows: [{ id: 'quay', label: 'quay', cells }],
});

type Plant = (fixture: CourseFixture, cells: string[]) => unknown;

function found(plant: Plant, cells: string[], isStrict: boolean) {
  const fixture = stepsFixture();
  if (isStrict) fixture.track.isStrict = true;
  plant(fixture, cells);
  const course = parseFixture(fixture);
  const [issues, warnings] = [lintCourse(course), findToleratedIssues(course)].map((all) =>
    all.map(formatIssue).filter((line) => line.includes('the row')),
  );
  return { issues, warnings };
}

describe.each<[string, Plant]>([
  [
    'a step',
    (fixture, cells) => Object.assign(getFixtureStep(fixture, 'how-deep'), { picture: pictureOf('table', cells) }),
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
  ['a question with a twin', (fixture, cells) => Object.assign(addTwin(fixture), { grid: gridOf(cells) })],
  [
    'a solution',
    (fixture, cells) =>
      Object.assign(getFixtureItem(fixture, 'numeric'), { solution: { text: 'See.', grid: gridOf(cells) } }),
  ],
])('in the table of %s', (_, plant) => {
  const lacking = [expect.stringContaining('into a cell that has nothing to show')];

  test('a row with a missing or a surplus cell fails a strict course', () => {
    expect(found(plant, ['1', '–'], true).issues).toEqual([]);
    expect(found(plant, ['1'], true).issues).toEqual(lacking);
    expect(found(plant, ['1', '2', '3'], true).issues).toEqual([expect.stringContaining('but there are only')]);
  });

  test('any other course gets a warning about a missing cell', () => {
    expect(found(plant, ['1'], false)).toEqual({ issues: [], warnings: lacking });
  });
});

test('a log may be shorter than its headings', () => {
  const plant: Plant = (fixture, cells) =>
    Object.assign(getFixtureStep(fixture, 'how-deep'), { picture: pictureOf('logs', cells) });
  expect(found(plant, ['1'], true)).toEqual({ issues: [], warnings: [] });
});
