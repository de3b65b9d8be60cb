/** Splits lines into rows of cells in a single pass. */
import { splitOverflowingRow, isDelimiterRow, countTableColumns } from './markdown/row-cells.ts';
import type { QuizItem } from './quiz/quiz-item.ts';
import { type QuotedRow, parseQuotedRow } from './quoted-row.ts';

export interface SourceRow {
  /** The row number, counted from 1 as in a spreadsheet. Line breaks inside a cell don't increase it. */
  readonly number: number;
  readonly cells: readonly string[];
  /** The index of the row's first line. */
  readonly line: number;
  /** The name of the row's Markdown file, since an import can include several. */
  readonly file?: string;
  /** The cells as earlier releases parsed them. The row's card may be stored under a key derived from these. */
  readonly formerCells?: readonly string[];
  /** Whether the row had more cells than its Markdown table's header, so the last ones were joined. */
  readonly isJoined?: boolean;
  /** The unsplit line, if it didn't contain the file's separator and was split at a similar one. */
  readonly originalLine?: string;
  /** The options and answer key, if the row is a multiple-choice question. */
  readonly quiz?: QuizItem | undefined;
}

/** Starts at the line index `from`. With `hasComments`, a line that starts with `#` is never unquoted. */
export function* parseDelimitedRows(
  lines: readonly string[],
  separator: string,
  from = 0,
  hasComments = false,
): Generator<SourceRow> {
  for (let line = from, number = from + 1; line < lines.length; number++) {
    const text = lines[line] ?? '';
    const isUnquoted = !text.includes('"') || (hasComments && text.startsWith('#'));
    const { cells, lastLineIndex, formerCells }: QuotedRow = isUnquoted
      ? { cells: text.split(separator), lastLineIndex: line }
      : parseQuotedRow(lines, line, separator);
    yield { number, cells, line, ...(formerCells && { formerCells }) };
    line = lastLineIndex + 1;
  }
}

/** In a Markdown table, a backslash escapes a pipe, and quotation marks are ordinary text. */
export function* parseMarkdownRows(lines: readonly string[], from: number): Generator<SourceRow> {
  let width = Infinity;
  for (let line = from; line < lines.length; line++) {
    const text = lines[line] ?? '';
    if (isDelimiterRow(text)) width = countTableColumns(text);
    else if (text.trim() === '' || isDelimiterRow(lines[line + 1] ?? '')) width = Infinity;
    const overflowingRow = splitOverflowingRow(text, width);
    const cells = (
      overflowingRow ? addOuterEmptyCells(text, overflowingRow.cells) : text.replaceAll('\\|', '\0').split('|')
    ).map(restorePipes);
    const legacyRow = parseQuotedRow([text.replaceAll('\\|', '\0')], 0, '|');
    const formerCells = (legacyRow.formerCells ?? legacyRow.cells).map(restorePipes);
    yield { number: line + 1, line, cells, formerCells, isJoined: overflowingRow?.isJoined === true };
  }
}

const restorePipes = (cell: string): string => cell.replaceAll('\0', '|');

/** A pipe at the start or end of the line produces an empty cell, as it does in the other rows. */
const addOuterEmptyCells = (line: string, cells: readonly string[]): readonly string[] => [
  ...(line.trimStart().startsWith('|') ? [''] : []),
  ...cells,
  ...(line.trimEnd().endsWith('|') ? [''] : []),
];

export const dropBlankCells = (cells: readonly string[]): readonly string[] =>
  cells.filter((cell) => cell.trim() !== '');

export const containsCloze = (text: string): boolean => /\{\{c\d+(?:,\d+)*::/.test(text);

/** Returns the most frequent value, or the earliest one in a tie. */
export function findMostCommon<Value>(values: readonly Value[]): Value | undefined {
  const counts = new Map<Value, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0];
}

export const fractionWhere = <Value>(values: readonly Value[], predicate: (value: Value) => boolean): number =>
  values.filter(predicate).length / Math.max(1, values.length);
