/** Says in words what the shapes and colours of a table show. A screen reader takes one press for each text. */
import type { Cell, Server } from '#content/figures/picture.ts';
import { type Column, labelOf, type Row } from './table-layout.ts';

const SPOKEN_TONES = { strong: 'marked', good: 'good', bad: 'bad', faint: 'missing', struck: 'discarded' };

const joined = (between: string, words: readonly (string | false | undefined)[]): string =>
  words.filter(Boolean).join(between);

export const toneOf = (cell: Cell | undefined) => (typeof cell === 'object' ? cell.tone : undefined);

export const isCommitted = (row: Row, index: number): boolean => 'committed' in row && index < (row.committed ?? 0);

export const serverWords = ({ label, state, hasCrown }: Server): string =>
  joined(', ', [label, hasCrown && 'in charge', state === 'down' && 'down']);

export function cellWords(row: Row, index: number): string {
  const label = labelOf(row.cells[index]);
  const tone = toneOf(row.cells[index]);
  return joined(' ', [label, label !== '' && isCommitted(row, index) && 'committed', tone && SPOKEN_TONES[tone]]);
}

/** An index is left out before a number, because a listener could not tell the two apart. */
const withHeading = (heading: string | undefined, words: string): string =>
  /^\d+$/.test(heading ?? '') && /^\d/.test(words) ? words : joined(' ', [heading, words]);

/** A whole log, as in “S1, down: 1 committed, 2, 4 (was leader).” */
export function logWords(row: Row, columns: readonly (Column | undefined)[]): string {
  const cells = row.cells.map((_, index) => cellWords(row, index));
  const entries = cells
    .slice(0, cells.findLastIndex(Boolean) + 1)
    .map((words, index) => withHeading(columns[index]?.label, words || 'empty'));
  const log = joined(': ', [serverWords(row), entries.join(', ') || 'empty']);
  return row.note ? `${log} (${row.note}).` : `${log}.`;
}
