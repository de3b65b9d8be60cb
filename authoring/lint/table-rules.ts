/** The tables of texts and questions. Those of steps and cards are checked as pictures. */
import { grid, type Grid } from '#content/questions/item.ts';
import type { Block } from '#content/lessons/section.ts';
import type { Course } from '../course.ts';
import { issueIf, type ContentIssue, type Located } from '../issue.ts';
import { allBlocks } from '../paragraphs.ts';
import { describeCellCountMismatch } from '#authoring/pictures/semantic-errors.ts';
import type { LintRule } from './lint-index.ts';
import { findValuesBySchema } from './texts.ts';

/** Every row has a cell for each column, because the cells after a missing one would stand under the wrong headings. */
export const checkTables: LintRule = (course) => (course.track.value.isStrict ? unevenRows(course) : []);

/** Earlier releases let such rows pass. */
export const findTableWarnings = (course: Course): readonly ContentIssue[] =>
  course.track.value.isStrict ? [] : unevenRows(course);

const unevenRows = (course: Course): readonly ContentIssue[] => [
  ...allBlocks(course).flatMap(blockIssues),
  // A twin takes over the grid of its question.
  ...findValuesBySchema(course, grid)
    .filter(({ path }) => !path.endsWith('.twin.grid'))
    .flatMap(gridIssues),
];

const blockIssues = ({ value, ...place }: Located<Block>): readonly ContentIssue[] =>
  value.kind === 'table' ? rowIssues(place, value.rows, value.head.length) : [];

/** Without headings, the rows are logs or lists, which may differ in length. */
function gridIssues({ value: { rows, columns }, ...place }: Located<Grid>): readonly ContentIssue[] {
  const cells = rows.map((row) => row.cells);
  return columns ? rowIssues(place, cells, columns.length) : [];
}

const rowIssues = (
  table: Omit<Located<unknown>, 'value'>,
  rows: readonly (readonly unknown[])[],
  columns: number,
): readonly ContentIssue[] =>
  rows.flatMap(({ length }, index) =>
    issueIf(length !== columns, table, `rows[${index}]`, `the row ${describeCellCountMismatch(length, columns)}`),
  );
