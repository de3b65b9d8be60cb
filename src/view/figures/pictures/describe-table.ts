/**
 * Describes a table's shapes and colours for screen readers. Descriptions are joined into one string where possible,
 * because each separate piece of text takes a key press.
 */
import type { PictureCell, PictureServer } from '#content/figures/picture.ts';
import { type PictureTableColumn, getCellLabel, type PictureTableRow } from './table-layout.ts';

const SPOKEN_TONES = { strong: 'marked', good: 'good', bad: 'bad', faint: 'missing', struck: 'discarded' };

const joinNonEmpty = (separator: string, parts: readonly (string | false | undefined)[]): string =>
  parts.filter(Boolean).join(separator);

export const getCellTone = (cell: PictureCell | undefined) => (typeof cell === 'object' ? cell.tone : undefined);

export const isCellCommitted = (row: PictureTableRow, index: number): boolean =>
  'committed' in row && index < (row.committed ?? 0);

export const describeTableServer = ({ label, state, hasCrown }: PictureServer): string =>
  joinNonEmpty(', ', [label, hasCrown && 'in charge', state === 'down' && 'down']);

/** Returns text such as "x committed" or "y discarded". */
export function describeTableCell(row: PictureTableRow, index: number): string {
  const label = getCellLabel(row.cells[index]);
  const tone = getCellTone(row.cells[index]);
  return joinNonEmpty(' ', [
    label,
    label !== '' && isCellCommitted(row, index) && 'committed',
    tone && SPOKEN_TONES[tone],
  ]);
}

/** Omits a numeric heading (a log index) before a number, because a listener couldn't tell the two apart. */
const prefixWithHeading = (heading: string | undefined, text: string): string =>
  /^\d+$/.test(heading ?? '') && /^\d/.test(text) ? text : joinNonEmpty(' ', [heading, text]);

/** Describes a whole log, as in “S1, down: 1 committed, 2, 4 (was leader).” */
export function describeLogRow(row: PictureTableRow, columns: readonly (PictureTableColumn | undefined)[]): string {
  const cellTexts = row.cells.map((_, index) => describeTableCell(row, index));
  // Trailing empty cells are left out, and any other empty cell is read as "empty".
  const entries = cellTexts
    .slice(0, cellTexts.findLastIndex(Boolean) + 1)
    .map((cellText, index) => prefixWithHeading(columns[index]?.label, cellText || 'empty'));
  const log = joinNonEmpty(': ', [describeTableServer(row), entries.join(', ') || 'empty']);
  return row.note ? `${log} (${row.note}).` : `${log}.`;
}
