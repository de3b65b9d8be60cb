/**
 * Splits a Markdown table row into cells. The parser drops any cells beyond the header's width, but an extra pipe is
 * often just text.
 */

export interface RowCells {
  readonly cells: readonly string[];
  /** Whether the last cells were joined. That's a guess, because the extra pipe could belong to any cell. */
  readonly isJoined: boolean;
}

/** Whether this is the line of dashes below a table's header. */
export const isDelimiterRow = (line: string): boolean => /^[\s>|:-]+$/.test(line) && /\|/.test(line) && /-/.test(line);

/** Matches code, formulas and Obsidian links, where a pipe is probably literal. */
const INLINE_SPAN_PATTERN = /`[^`]+`|\$[^\s$](?:[^$]*[^\s$])?\$(?!\d)|\[\[[^[\]]+\]\]/g;
const PIPE_PLACEHOLDER = '\0';

const splitCells = (row: string): readonly string[] => row.trim().replace(/^\|/, '').replace(/\|$/, '').split('|');

export const countTableColumns = (delimiterRow: string): number =>
  splitCells(delimiterRow.replace(/^[\s>]+/, '')).length;

/**
 * Fits a row with too many cells into `width` columns. First it treats pipes in code, formulas and links as text, and
 * then it joins any extra cells onto the last one. Returns `null` if the row has no text beyond `width` cells.
 */
export function splitOverflowingRow(line: string, width: number): RowCells | null {
  const isOverflowing = (cells: readonly string[]): boolean => cells.slice(width).some((cell) => cell.trim() !== '');
  const row = line.replaceAll('\\|', PIPE_PLACEHOLDER);
  if (!isOverflowing(splitCells(row))) return null;
  const spanAwareCells = splitCells(
    row.replaceAll(INLINE_SPAN_PATTERN, (text) => text.replaceAll('|', PIPE_PLACEHOLDER)),
  );
  const allCells = spanAwareCells.length < width ? splitCells(row) : spanAwareCells;
  const isJoined = isOverflowing(allCells);
  const cells = isJoined
    ? [...allCells.slice(0, width - 1), allCells.slice(width - 1).join('|')]
    : allCells.slice(0, width);
  return { cells: cells.map((cell) => cell.replaceAll(PIPE_PLACEHOLDER, '|').trim()), isJoined };
}

export const formatMarkdownRow = (cells: readonly string[]): string =>
  `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
