/**
 * Checks the tables in text blocks and questions. Tables in steps and cards are pictures, so the picture rules check
 * those.
 */
import { grid, type Grid } from '#content/questions/item.ts';
import type { Block } from '#content/lessons/section.ts';
import type { Course } from '../course.ts';
import { issueIf, type ContentIssue, type Located } from '../issue.ts';
import { allBlocks } from '../paragraphs.ts';
import { describeCellCountMismatch } from '#authoring/pictures/semantic-errors.ts';
import type { LintRule } from './lint-index.ts';
import { findValuesBySchema } from './texts.ts';

/**
 * Checks that every row has a cell for each column, or else cells would appear under the wrong headings. This only
 * applies to a strict course.
 */
export const checkTables: LintRule = (course) => (course.track.value.isStrict ? findUnevenRows(course) : []);

/** Earlier releases accepted uneven rows, so they're only warnings unless the course is strict. */
export const findTableWarnings = (course: Course): readonly ContentIssue[] =>
  course.track.value.isStrict ? [] : findUnevenRows(course);

const findUnevenRows = (course: Course): readonly ContentIssue[] => [
  ...allBlocks(course).flatMap(checkTableBlock),
  // A twin inherits the original question's grid, so don't report that grid twice.
  ...findValuesBySchema(course, grid)
    .filter(({ path }) => !path.endsWith('.twin.grid'))
    .flatMap(checkGrid),
];

const checkTableBlock = ({ value, ...location }: Located<Block>): readonly ContentIssue[] =>
  value.kind === 'table' ? checkRowLengths(location, value.rows, value.head.length) : [];

/** In a grid without column headings, the rows are logs or lists, so they can differ in length. */
function checkGrid({ value: { rows, columns }, ...location }: Located<Grid>): readonly ContentIssue[] {
  const cells = rows.map((row) => row.cells);
  return columns ? checkRowLengths(location, cells, columns.length) : [];
}

const checkRowLengths = (
  table: Omit<Located<unknown>, 'value'>,
  rows: readonly (readonly unknown[])[],
  columnCount: number,
): readonly ContentIssue[] =>
  rows.flatMap(({ length }, index) =>
    issueIf(
      length !== columnCount,
      table,
      `rows[${index}]`,
      `the row ${describeCellCountMismatch(length, columnCount)}`,
    ),
  );
