/** Splits lines into rows of cells, in one pass. */
import { splitOverflowingRow, isDelimiterRow, countTableColumns } from './markdown/row-cells.ts';
import type { QuizItem } from './quiz/quiz-item.ts';
import { type QuotedRow, parseQuotedRow } from './quoted-row.ts';

export interface SourceRow {
  /** Counts from 1, as a spreadsheet does, so a cell with line breaks does not add to it. */
  readonly number: number;
  readonly cells: readonly string[];
  /** The index of its first line. */
  readonly line: number;
  /** The name of its Markdown file, of which an import can have several. */
  readonly file?: string;
  /** The cells as earlier releases read them, by which its card may be stored. */
  readonly formerCells?: readonly string[];
  /** Whether it has more cells than the head of such a table, so that the last ones were joined. */
  readonly isJoined?: boolean;
  /** Its line, if that lacks the file's separator and was split at a similar one. */
  readonly originalLine?: string;
  /** Its options, if it's a multiple-choice question. */
  readonly quiz?: QuizItem | undefined;
}

/** Starts at the line `from`. With `hasComments`, a line that starts with `#` is never unquoted. */
export function* parseDelimitedRows(
  lines: readonly string[],
  separator: string,
  from = 0,
  hasComments = false,
): Generator<SourceRow> {
  for (let line = from, number = from + 1; line < lines.length; number++) {
    const text = lines[line] ?? '';
    const isPlain = !text.includes('"') || (hasComments && text.startsWith('#'));
    const { cells, last, formerCells }: QuotedRow = isPlain
      ? { cells: text.split(separator), last: line }
      : parseQuotedRow(lines, line, separator);
    yield { number, cells, line, ...(formerCells && { formerCells }) };
    line = last + 1;
  }
}

/** In a table of Markdown, a backslash keeps a bar in its cell, and quotation marks are only text. */
export function* parseMarkdownRows(lines: readonly string[], from: number): Generator<SourceRow> {
  let width = Infinity;
  for (let line = from; line < lines.length; line++) {
    const text = lines[line] ?? '';
    if (isDelimiterRow(text)) width = countTableColumns(text);
    else if (text.trim() === '' || isDelimiterRow(lines[line + 1] ?? '')) width = Infinity;
    const wide = splitOverflowingRow(text, width);
    const typed = (wide ? withOuterBarsOf(text, wide.cells) : text.replaceAll('\\|', '\0').split('|')).map(withBars);
    const unquoted = parseQuotedRow([text.replaceAll('\\|', '\0')], 0, '|');
    const formerCells = (unquoted.formerCells ?? unquoted.cells).map(withBars);
    yield { number: line + 1, line, cells: typed, formerCells, isJoined: wide?.isJoined === true };
  }
}

const withBars = (cell: string): string => cell.replaceAll('\0', '|');

/** A bar at the start or the end of a row gives an empty cell, as it does in the other rows. */
const withOuterBarsOf = (line: string, cells: readonly string[]): readonly string[] => [
  ...(line.trimStart().startsWith('|') ? [''] : []),
  ...cells,
  ...(line.trimEnd().endsWith('|') ? [''] : []),
];

export const dropBlankCells = (cells: readonly string[]): readonly string[] =>
  cells.filter((cell) => cell.trim() !== '');

export const containsCloze = (text: string): boolean => /\{\{c\d+(?:,\d+)*::/.test(text);

/** The value that occurs most often, and the earliest of them in a tie. */
export function findMostCommon<Value>(values: readonly Value[]): Value | undefined {
  const counts = new Map<Value, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return [...counts].sort((one, other) => other[1] - one[1])[0]?.[0];
}

export const fractionWhere = <Value>(values: readonly Value[], isCounted: (value: Value) => boolean): number =>
  values.filter(isCounted).length / Math.max(1, values.length);
