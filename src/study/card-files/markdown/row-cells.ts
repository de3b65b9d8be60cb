/** Splits a row of a table in Markdown. The parser drops the cells beyond the head's, although a bar is often just text. */

export interface RowCells {
  readonly cells: readonly string[];
  /** Whether its last cells were joined, which is a guess, because the surplus bar may stand in any of them. */
  readonly isJoined: boolean;
}

/** The line of dashes below the head. */
export const isDelimiterRow = (line: string): boolean => /^[\s>|:-]+$/.test(line) && /\|/.test(line) && /-/.test(line);

/** Code, formulas and Obsidian's links. */
const ENCLOSED = /`[^`]+`|\$[^\s$](?:[^$]*[^\s$])?\$(?!\d)|\[\[[^[\]]+\]\]/g;
const KEPT_BAR = '\0';

const split = (row: string): readonly string[] => row.trim().replace(/^\|/, '').replace(/\|$/, '').split('|');

export const countTableColumns = (belowHead: string): number => split(belowHead.replace(/^[\s>]+/, '')).length;

/** Returns `null` if the row has no more than `width` cells. */
export function splitOverflowingRow(line: string, width: number): RowCells | null {
  const isWide = (cells: readonly string[]): boolean => cells.slice(width).some((cell) => cell.trim() !== '');
  const row = line.replaceAll('\\|', KEPT_BAR);
  if (!isWide(split(row))) return null;
  const enclosed = split(row.replaceAll(ENCLOSED, (text) => text.replaceAll('|', KEPT_BAR)));
  const all = enclosed.length < width ? split(row) : enclosed;
  const isJoined = isWide(all);
  const cells = isJoined ? [...all.slice(0, width - 1), all.slice(width - 1).join('|')] : all.slice(0, width);
  return { cells: cells.map((cell) => cell.replaceAll(KEPT_BAR, '|').trim()), isJoined };
}

export const formatMarkdownRow = (cells: readonly string[]): string =>
  `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
