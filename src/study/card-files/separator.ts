import { hasBothSideNames } from './column-names.ts';
import { findMostCommon, dropBlankCells, containsCloze, parseDelimitedRows, fractionWhere } from './source-rows.ts';

/** By the names that Anki's headers use. Only pasted lists use the dash. */
export const standardSeparators: ReadonlyMap<string, string> = new Map([
  ['tab', '\t'],
  ['comma', ','],
  ['semicolon', ';'],
  ['pipe', '|'],
  ['colon', ':'],
  ['dash', ' - '],
  ['space', ' '],
]);

/** Whether the file's author made the separator up. JSON has no separator at all. */
export const isCustomSeparator = (separator: string): boolean => separator !== '' && !standard.has(separator);

const standard: ReadonlySet<string> = new Set(standardSeparators.values());

/** How much each counts as evidence. Sentences contain commas, dashes and colons, but they do not contain tabs. */
const weights = [
  ['\t', 2],
  [';', 1.02],
  [',', 1],
  ['|', 0.98],
  [' - ', 0.55],
  [':', 0.5],
] as const;

const SAMPLE_LINES = 300;
const SAMPLE_LINE_CHARACTERS = 5000;

export const sampleLines = (lines: readonly string[], from: number): readonly string[] =>
  lines.slice(from, from + SAMPLE_LINES).map((line) => line.slice(0, SAMPLE_LINE_CHARACTERS));

/** Chooses the standard separator that gives the most regular table, and a tab if none gives a table at all. */
export function guessSeparator(lines: readonly string[], from: number): string {
  const sample = sampleLines(lines, from);
  const isClozeList = fractionWhere(dropBlankCells(sample), containsCloze) > 0.5;
  const scores = weights
    .filter(([separator]) => !isClozeList || separator !== ':')
    .map(([separator, weight]) => ({ separator, score: weight * regularity(sample, separator) }))
    .sort((one, other) => other.score - one.score);
  const best = scores[0];
  // A sentence with a gap needs no second cell, so its commas may be nothing but commas.
  const isQuoted = sample.some((line) => line.startsWith('"'));
  const hasNames = best !== undefined && hasBothSideNames(sample[0]?.split(best.separator) ?? []);
  return best && best.score > (isClozeList && !isQuoted && !hasNames ? 0.55 : 0.1) ? best.separator : '\t';
}

/** From 0 to 1. */
function regularity(lines: readonly string[], separator: string): number {
  const rows = Array.from(parseDelimitedRows(lines, separator), ({ cells }) => cells).filter(
    (row) => dropBlankCells(row).length > 0,
  );
  const width = findMostCommon(rows.map(({ length }) => length).filter((length) => length > 1));
  const isProse = (cell: string) => ',;:'.includes(separator) && cell.startsWith(' ');
  const isTorn = (cell: string) => /^"[^"]*$|^[^"]*"$|"[,;\t]"|\{\{c\d+$/.test(cell);
  const split = rows.filter(({ length }) => length > 1);
  // A few sentences with a comma do not make a table of the lines around them.
  if (split.length < rows.length / 3 && split.every((cells) => cells.some(isProse))) return 0;
  const scores = rows.map((cells) => {
    if (cells.length < 2) return 0;
    return (cells.length === width ? 1 : 0.7) * (cells.some(isProse) ? 0.5 : 1) * (cells.some(isTorn) ? 0.3 : 1);
  });
  return scores.reduce((sum, score) => sum + score, 0) / Math.max(1, rows.length);
}
