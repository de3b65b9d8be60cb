/** Decides whether the cells after a table's last column are a column without a name, or the rest of an answer. */
import { findColumnRole } from './column-names.ts';
import { type ColumnAnswers, type ColumnQuestion, getQuestionId } from './column-question.ts';
import { dropBlankCells, type SourceRow } from './source-rows.ts';

interface ExtraCellsReading {
  /** The number of columns, including any without a name. */
  readonly columnCount: number;
  /** Only set if the rows allow both readings. */
  readonly question?: ColumnQuestion;
}

/** `width` is the number of column names or, without any, the most common number of cells. */
export function readExtraCells(
  rows: readonly SourceRow[],
  names: readonly string[],
  width: number,
  answers: ColumnAnswers | undefined,
): ExtraCellsReading {
  const fullWidth = Math.max(width, names.length);
  const longRows = rows
    .filter(({ cells }) => cells.length > width)
    .map(({ cells }) => ({ cells, extras: dropBlankCells(cells.slice(width)) }))
    .filter(({ extras }) => extras.length > 0);
  // A quiz's answer is an option's text, so extra cells can't be part of it. In a few rows, they get a warning.
  if (rows.some(({ quiz }) => quiz)) return { columnCount: longRows.length > rows.length / 2 ? fullWidth : width };
  const [firstRow] = longRows;
  const endsWithAnswer = width === 2 || /^(?:answer|meaning)$/.test(findColumnRole(names[width - 1] ?? '') ?? '');
  if (!firstRow || !endsWithAnswer) return { columnCount: width };
  // A sentence has a space after its comma, and a number such as "1,000" has digits on both sides.
  const isProse = ({ cells }: typeof firstRow): boolean => /^\s/.test(cells[width] ?? '');
  const isNumber = ({ cells }: typeof firstRow): boolean => /\d,\d/.test(`${cells[width - 1]?.at(-1)},${cells[width]}`);
  const isEveryRow = longRows.length === rows.length;
  const hasOnlySpacedCells = longRows.every(({ cells }) => cells.slice(1).every((cell) => /^\s|^$/.test(cell)));
  const isPunctuation = longRows.every((row) => isProse(row) || (isNumber(row) && !isEveryRow));
  if (isPunctuation && !(isEveryRow && hasOnlySpacedCells && rows.length > 1)) return { columnCount: width };
  // A list without spaces, such as "red,green", is neither the same length in every row nor likely to repeat.
  const hasRepeats = new Set(longRows.map(({ extras }) => extras.at(-1))).size <= longRows.length / 2;
  const hasSameWidth = longRows.every(({ extras }) => extras.length === firstRow.extras.length);
  const isColumn = isEveryRow ? !longRows.every(isNumber) : hasRepeats && !longRows.some(isNumber);
  if (hasSameWidth && isColumn) return { columnCount: fullWidth };
  const { cells } = longRows.find((row) => !isProse(row)) ?? firstRow;
  const example = dropBlankCells(cells.slice(width - 1)).join(', ');
  const question = { kind: 'extraCells', column: String(width + 1), example, values: [] } as const;
  return { columnCount: answers?.get(getQuestionId(question)) === 'no' ? fullWidth : width, question };
}
