/** Splits lines into rows of cells in a single pass. */
import type { JsonValue } from '#optional/card-files/rules/json/json-values.ts';
import {
  splitOverflowingRow,
  isDelimiterRow,
  countTableColumns,
} from '#optional/card-files/rules/markdown/row-cells.ts';
import type { QuizItem } from '#optional/card-files/rules/quiz/quiz-item.ts';
import { MAX_ROW_CELLS } from '../limits.ts';
import { type QuotedRow, parseQuotedRow } from './quoted-row.ts';
import { groupBy } from '#base/group-by.ts';

export interface SourceRow {
  /** The row number, counted from 1 as in a spreadsheet. Line breaks inside a cell don't increase it. */
  readonly number: number;
  readonly cells: readonly string[];
  /** The index of the row's first line. */
  readonly line: number;
  /** The name of the row's Markdown file, since an import can include several. */
  readonly file?: string;
  /** Whether the row had too many cells, so some were joined. */
  readonly isJoined?: boolean;
  /** Whether the line didn't contain the file's separator, and was split at a similar one. */
  readonly hasOtherSeparator?: boolean;
  /** For JSON, the value that each cell was made from, which may be a list. */
  readonly values?: readonly JsonValue[];
  /** The options and answer key, if the row is a multiple-choice question. */
  readonly quiz?: QuizItem | undefined;
  /** If each of the question's options has a row, all of those rows. */
  readonly mergedRows?: readonly SourceRow[];
}

/**
 * Yields a row for each line from `firstLineIndex`, or for several lines if a quoted cell spans them. With
 * `hasComments`, quotation marks are ordinary text in a line that starts with `#`.
 */
export function* parseDelimitedRows(
  lines: readonly string[],
  separator: string,
  firstLineIndex = 0,
  hasComments = false,
): Generator<SourceRow> {
  for (let lineIndex = firstLineIndex, number = firstLineIndex + 1; lineIndex < lines.length; number++) {
    const text = lines[lineIndex] ?? '';
    const canSplitDirectly = !text.includes('"') || (hasComments && text.startsWith('#'));
    const { cells, lastLineIndex }: QuotedRow = canSplitDirectly
      ? { cells: text.split(separator), lastLineIndex: lineIndex }
      : parseQuotedRow(lines, lineIndex, separator);
    yield { number, cells: limitCells(cells, separator), line: lineIndex };
    lineIndex = lastLineIndex + 1;
  }
}

/** In a Markdown table, a backslash escapes a pipe, and quotation marks are ordinary text. */
export function* parseMarkdownRows(lines: readonly string[], firstLineIndex: number): Generator<SourceRow> {
  // The number of columns in the current table, or `Infinity` until its delimiter row (`|---|---|`) is reached.
  let headerWidth = Infinity;
  for (let lineIndex = firstLineIndex; lineIndex < lines.length; lineIndex++) {
    const text = lines[lineIndex] ?? '';
    if (isDelimiterRow(text)) headerWidth = countTableColumns(text);
    else if (text.trim() === '' || isDelimiterRow(lines[lineIndex + 1] ?? '')) headerWidth = Infinity;
    const overflowingRow = splitOverflowingRow(text, headerWidth);
    // `\0` takes the place of each escaped pipe while the line is split.
    const cells = (
      overflowingRow ? addOuterEmptyCells(text, overflowingRow.cells) : text.replaceAll('\\|', '\0').split('|')
    ).map(restorePipes);
    yield {
      number: lineIndex + 1,
      line: lineIndex,
      cells: limitCells(cells, '|'),
      isJoined: overflowingRow?.isJoined === true,
    };
  }
}

function limitCells(cells: readonly string[], separator: string): readonly string[] {
  if (cells.length <= MAX_ROW_CELLS) return cells;
  return [...cells.slice(0, MAX_ROW_CELLS), dropBlankCells(cells.slice(MAX_ROW_CELLS)).join(separator)];
}

const restorePipes = (cell: string): string => cell.replaceAll('\0', '|');

/** A pipe at the start or end of the line produces an empty cell, as it does in the other rows. */
const addOuterEmptyCells = (line: string, cells: readonly string[]): readonly string[] => [
  ...(line.trimStart().startsWith('|') ? [''] : []),
  ...cells,
  ...(line.trimEnd().endsWith('|') ? [''] : []),
];

/** Splits a file's text into lines, without any byte order mark or NULs. */
export const splitLines = (text: string): readonly string[] => text.replaceAll(/^\uFEFF+|\0/g, '').split(/\r?\r?\n|\r/);

export const dropBlankCells = (cells: readonly string[]): readonly string[] =>
  cells.filter((cell) => cell.trim() !== '');

export const containsCloze = (text: string): boolean => /\{\{c\d+(?:,\d+)*::/.test(text);

/** Returns the most common number of cells among the rows that have several, or the earliest one in a tie. */
export function findTypicalWidth(rows: readonly (readonly string[])[]): number | undefined {
  const rowsByWidth = [...groupBy(rows, ({ length }) => length)].filter(([width]) => width > 1);
  return rowsByWidth.sort(([, a], [, b]) => b.length - a.length)[0]?.[0];
}

export const fractionWhere = <Value>(values: readonly Value[], predicate: (value: Value) => boolean): number =>
  values.filter(predicate).length / Math.max(1, values.length);

/** Whether the cells are neither serial numbers nor a few repeated values. */
export const isVaried = (cells: readonly string[]): boolean =>
  // A serial number looks like "12", "12." or "Q-12".
  fractionWhere(cells, (cell) => /^\s*[a-z]{0,3}[-_]?\d+\.?\s*$/i.test(cell)) < 0.9 &&
  new Set(cells).size > cells.length / 2;
