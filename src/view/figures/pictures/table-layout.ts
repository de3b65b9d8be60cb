/** Gives the rows and columns of a table their places, which are the same in all its states. */
import type { PictureCell } from '#content/figures/picture.ts';
import type { PointTarget } from '#content/lessons/step.ts';
import { estimateTextWidth } from './text-width.ts';
import { getTargetPartId, type TableOrLogsPicture } from './lay-out-picture.ts';
import { assignPartSlots, MIN_TAP_TARGET_PX, maxOrZero, sum } from './sketch.ts';

export type PictureTableRow = TableOrLogsPicture['rows'][number];
export type PictureTableColumn = NonNullable<TableOrLogsPicture['columns']>[number];

/** All widths are in pixels at this size of the letters, which is the smallest. */
export const TABLE_FONT_PX = 13;
const SERVER_PX = 34;
const PADDING_PX = 8;

export interface TableLayout {
  /** A slot is empty if only other states have something there. */
  readonly rows: readonly (PictureTableRow | undefined)[];
  readonly columns: readonly (PictureTableColumn | undefined)[];
  readonly hasHead: boolean;
  readonly hasNotes: boolean;
  readonly hasCrowns: boolean;
  readonly hasColumnNotes: boolean;
  /** Of the headings, each column and the notes. The last one is empty if the cells leave room. */
  readonly widthsPx: readonly number[];
  /** Below this width, words would have to be broken. */
  readonly minWidthPx: number;
}

export const getCellLabel = (cell: PictureCell | undefined): string =>
  typeof cell === 'object' ? cell.label : (cell ?? '');

export const getServerAxis = ({ kind, servers }: TableOrLogsPicture): 'columns' | 'rows' | 'none' =>
  servers ?? (kind === 'table' ? 'columns' : 'rows');

const wholeOf = (text = ''): number => estimateTextWidth(text, { size: TABLE_FONT_PX, isBold: true });
const wordOf = (text = ''): number => maxOrZero(text.split(' ').map((word) => wholeOf(word)));

export function layOutTable(
  picture: TableOrLogsPicture,
  states: readonly TableOrLogsPicture[],
  roomPx: number,
  targets: readonly PointTarget[],
): TableLayout {
  const rows = states.flatMap((state): readonly PictureTableRow[] => state.rows);
  const heads = states.flatMap((state): readonly PictureTableColumn[] => state.columns ?? []);
  const slotsOf = (state: TableOrLogsPicture) => assignPartSlots<PictureTableRow>(states[0]?.rows ?? [], state.rows);
  const count = Math.max(...states.map(({ columns = [] }) => columns.length), ...rows.map(({ cells }) => cells.length));
  const hasCellTargets = targets.some((target) => !rows.some(({ id }) => id === getTargetPartId(target)));
  const needs = needsOf(picture, rows, heads, count, hasCellTargets ? MIN_TAP_TARGET_PX : 0);
  const least = needs.map(([word]) => word);
  // Each column gets its longest word, and then the same share of what its whole texts need beyond that.
  const lacking = sum(needs.map(([word, whole]) => whole - word));
  const share = Math.max(0, Math.min(1, (roomPx - sum(least)) / (lacking || 1)));
  const widths = needs.map(([word, whole]) => word + share * (whole - word));
  const spare = Math.max(0, roomPx - sum(widths));
  const forEachCell = picture.kind === 'table' ? spare / count : Math.min(spare / count, 8);
  const widthsPx = widths.map((width, index) => {
    if (index === 0) return width;
    return index <= count ? width + forEachCell : width + spare - forEachCell * count;
  });
  return {
    rows: Array.from(
      { length: maxOrZero(states.map((state) => slotsOf(state).length)) },
      (_, slot) => slotsOf(picture)[slot],
    ),
    columns: Array.from({ length: count }, (_, index) => picture.columns?.[index]),
    hasHead: heads.some(({ label }) => label !== ''),
    hasNotes: rows.some(({ note }) => note),
    hasCrowns: heads.some((head) => 'hasCrown' in head),
    hasColumnNotes: heads.some((head) => 'note' in head),
    widthsPx,
    minWidthPx: sum(least),
  };
}

/** For each column, the width of its longest word and that of its longest text. */
function needsOf(
  picture: TableOrLogsPicture,
  rows: readonly PictureTableRow[],
  heads: readonly PictureTableColumn[],
  count: number,
  leastCellPx: number,
): readonly (readonly [word: number, whole: number])[] {
  const needOf = (texts: readonly (string | undefined)[], floor: number, padding: number) => {
    // The states of a picture repeat most of its texts.
    const distinct = [...new Set(texts)];
    const needBy = (width: typeof wholeOf): number => Math.max(floor, maxOrZero(distinct.map(width)) + padding);
    return [needBy(wordOf), needBy(wholeOf)] as const;
  };
  const pillOf = (servers: readonly PictureTableColumn[]): number =>
    maxOrZero(servers.map(({ label }) => Math.max(SERVER_PX, wholeOf(label) + 18))) + 4;
  const crownPx = rows.some(({ hasCrown }) => hasCrown) ? 6 : 0;
  const rowHeads = getServerAxis(picture) === 'rows' ? pillOf(rows) + PADDING_PX + crownPx : 0;
  const columnHeads = getServerAxis(picture) === 'columns' ? pillOf(heads) : 0;
  const textsIn = (index: number) => [
    ...rows.map(({ cells }) => getCellLabel(cells[index])),
    picture.columns?.[index]?.label,
  ];
  const indexes = Array.from({ length: count }, (_, index) => index);
  const notes = heads.map((head) => ('note' in head ? head.note : undefined));
  // Servers and log entries have columns of one width, and facts of different kinds each have their own.
  const isEven = picture.kind === 'logs' || getServerAxis(picture) === 'columns';
  const floor = Math.max(columnHeads, leastCellPx, 30);
  const even = isEven ? needOf([...indexes.flatMap(textsIn), ...notes], floor, 12) : undefined;
  return [
    needOf(
      rows.map(({ label }) => label),
      rowHeads,
      PADDING_PX,
    ),
    ...indexes.map((index) => even ?? needOf(textsIn(index), floor, 12)),
    needOf(
      rows.map(({ note }) => note),
      0,
      rows.some(({ note }) => note) ? PADDING_PX : 0,
    ),
  ];
}
