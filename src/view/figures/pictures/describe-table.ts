/** Says in words what the shapes and colours of a table show. A screen reader takes one press for each text. */
import type { PictureCell, PictureServer } from '#content/figures/picture.ts';
import { type PictureTableColumn, getCellLabel, type PictureTableRow } from './table-layout.ts';

const SPOKEN_TONES = { strong: 'marked', good: 'good', bad: 'bad', faint: 'missing', struck: 'discarded' };

const joined = (between: string, words: readonly (string | false | undefined)[]): string =>
  words.filter(Boolean).join(between);

export const getCellTone = (cell: PictureCell | undefined) => (typeof cell === 'object' ? cell.tone : undefined);

export const isCellCommitted = (row: PictureTableRow, index: number): boolean =>
  'committed' in row && index < (row.committed ?? 0);

export const describeTableServer = ({ label, state, hasCrown }: PictureServer): string =>
  joined(', ', [label, hasCrown && 'in charge', state === 'down' && 'down']);

export function describeTableCell(row: PictureTableRow, index: number): string {
  const label = getCellLabel(row.cells[index]);
  const tone = getCellTone(row.cells[index]);
  return joined(' ', [label, label !== '' && isCellCommitted(row, index) && 'committed', tone && SPOKEN_TONES[tone]]);
}

/** An index is left out before a number, because a listener could not tell the two apart. */
const withHeading = (heading: string | undefined, words: string): string =>
  /^\d+$/.test(heading ?? '') && /^\d/.test(words) ? words : joined(' ', [heading, words]);

/** A whole log, as in “S1, down: 1 committed, 2, 4 (was leader).” */
export function describeLogRow(row: PictureTableRow, columns: readonly (PictureTableColumn | undefined)[]): string {
  const cells = row.cells.map((_, index) => describeTableCell(row, index));
  const entries = cells
    .slice(0, cells.findLastIndex(Boolean) + 1)
    .map((words, index) => withHeading(columns[index]?.label, words || 'empty'));
  const log = joined(': ', [describeTableServer(row), entries.join(', ') || 'empty']);
  return row.note ? `${log} (${row.note}).` : `${log}.`;
}
