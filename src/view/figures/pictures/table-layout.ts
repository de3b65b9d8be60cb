/** Lays out a table's rows and columns, so that they keep their positions in every state. */
import type { PictureCell } from '#content/figures/picture.ts';
import type { PointTarget } from '#content/lessons/step.ts';
import { getWideLettersExtraPx } from '../wide-letters.ts';
import { estimateTextWidth } from './text-width.ts';
import { getTargetPartId, type TableOrLogsPicture } from './lay-out-picture.ts';
import { assignPartSlots, MIN_TAP_TARGET_PX, maxOrZero, sum } from './canvas.ts';

export type PictureTableRow = TableOrLogsPicture['rows'][number];
export type PictureTableColumn = NonNullable<TableOrLogsPicture['columns']>[number];

/** All the widths in this file are in pixels at this font size. `TablePicture` scales them to the actual size. */
export const TABLE_FONT_PX = 13;
const MIN_SERVER_WIDTH_PX = 34;
const PADDING_PX = 8;

export interface TableLayout {
  /** An entry is `undefined` if only other states have a row in that slot. The same goes for `columns`. */
  readonly rows: readonly (PictureTableRow | undefined)[];
  readonly columns: readonly (PictureTableColumn | undefined)[];
  /** Whether the table needs a row of column headings. */
  readonly hasHead: boolean;
  /** Whether any row has a note, which goes in an extra column on the right. */
  readonly hasNotes: boolean;
  /** Whether any column heading has a crown in any state. */
  readonly hasCrowns: boolean;
  readonly hasColumnNotes: boolean;
  /**
   * The widths of the row headings, of each column of cells, and of the notes column, which also takes any unused
   * space.
   */
  readonly widthsPx: readonly number[];
  /** Any narrower than this, and words would have to be broken. */
  readonly minWidthPx: number;
}

export const getCellLabel = (cell: PictureCell | undefined): string =>
  typeof cell === 'object' ? cell.label : (cell ?? '');

/** Returns which headings are drawn as servers. */
export const getServerAxis = ({ kind, servers }: TableOrLogsPicture): 'columns' | 'rows' | 'none' =>
  servers ?? (kind === 'table' ? 'columns' : 'rows');

export function layOutTable(
  picture: TableOrLogsPicture,
  states: readonly TableOrLogsPicture[],
  availableWidthPx: number,
  targets: readonly PointTarget[],
  hasWideLetters = false,
): TableLayout {
  const rows = states.flatMap((state): readonly PictureTableRow[] => state.rows);
  const columnHeadings = states.flatMap((state): readonly PictureTableColumn[] => state.columns ?? []);
  const getRowSlots = (state: TableOrLogsPicture) =>
    assignPartSlots<PictureTableRow>(states[0]?.rows ?? [], state.rows);
  const columnCount = Math.max(
    ...states.map(({ columns = [] }) => columns.length),
    ...rows.map(({ cells }) => cells.length),
  );
  // A target that isn't a whole row is a cell or a column heading, so the columns must be wide enough to tap.
  const hasCellTargets = targets.some((target) => !rows.some(({ id }) => id === getTargetPartId(target)));
  const widthRanges = measureColumns(
    picture,
    rows,
    columnHeadings,
    columnCount,
    hasCellTargets ? MIN_TAP_TARGET_PX : 0,
    hasWideLetters,
  );
  const minWidths = widthRanges.map(([min]) => min);
  // Each column gets the width of its longest word, plus the same fraction of the extra width it needs to avoid
  // wrapping.
  const totalExtraWidth = sum(widthRanges.map(([min, max]) => max - min));
  const extraFraction = Math.max(0, Math.min(1, (availableWidthPx - sum(minWidths)) / (totalExtraWidth || 1)));
  const widths = widthRanges.map(([min, max]) => min + extraFraction * (max - min));
  const spareWidth = Math.max(0, availableWidthPx - sum(widths));
  // A table's columns share all the spare width. A log's cells grow by at most 8 px, and the notes column gets the
  // rest.
  const sparePerColumn = picture.kind === 'table' ? spareWidth / columnCount : Math.min(spareWidth / columnCount, 8);
  const widthsPx = widths.map((width, index) => {
    if (index === 0) return width;
    return index <= columnCount ? width + sparePerColumn : width + spareWidth - sparePerColumn * columnCount;
  });
  return {
    rows: Array.from(
      { length: maxOrZero(states.map((state) => getRowSlots(state).length)) },
      (_, slot) => getRowSlots(picture)[slot],
    ),
    columns: Array.from({ length: columnCount }, (_, index) => picture.columns?.[index]),
    hasHead: columnHeadings.some(({ label }) => label !== ''),
    hasNotes: rows.some(({ note }) => note),
    hasCrowns: columnHeadings.some((heading) => 'hasCrown' in heading),
    hasColumnNotes: columnHeadings.some((heading) => 'note' in heading),
    widthsPx,
    minWidthPx: sum(minWidths),
  };
}

/**
 * Returns each column's minimum width (for its longest word) and maximum width (for its longest unwrapped text). The
 * first entry is for the row headings, and the last is for the notes.
 */
function measureColumns(
  picture: TableOrLogsPicture,
  rows: readonly PictureTableRow[],
  columnHeadings: readonly PictureTableColumn[],
  columnCount: number,
  minCellWidthPx: number,
  hasWideLetters: boolean,
): readonly (readonly [min: number, max: number])[] {
  const measureText = (text = ''): number =>
    estimateTextWidth(text, { size: TABLE_FONT_PX, isBold: true }) +
    (hasWideLetters ? getWideLettersExtraPx(text, TABLE_FONT_PX) : 0);
  const measureLongestWord = (text = ''): number => maxOrZero(text.split(' ').map((word) => measureText(word)));
  const measureColumn = (texts: readonly (string | undefined)[], minWidth: number, padding: number) => {
    // Most texts are repeated in every state, so only measure each once.
    const distinctTexts = [...new Set(texts)];
    const getWidest = (measure: typeof measureText): number =>
      Math.max(minWidth, maxOrZero(distinctTexts.map(measure)) + padding);
    return [getWidest(measureLongestWord), getWidest(measureText)] as const;
  };
  const measureServerPills = (servers: readonly PictureTableColumn[]): number =>
    maxOrZero(servers.map(({ label }) => Math.max(MIN_SERVER_WIDTH_PX, measureText(label) + 18))) + 4;
  const crownPx = rows.some(({ hasCrown }) => hasCrown) ? 6 : 0;
  const minRowHeadingWidth = getServerAxis(picture) === 'rows' ? measureServerPills(rows) + PADDING_PX + crownPx : 0;
  const minColumnHeadingWidth = getServerAxis(picture) === 'columns' ? measureServerPills(columnHeadings) : 0;
  const listColumnTexts = (index: number) => [
    ...rows.map(({ cells }) => getCellLabel(cells[index])),
    picture.columns?.[index]?.label,
  ];
  const indexes = Array.from({ length: columnCount }, (_, index) => index);
  const notes = columnHeadings.map((heading) => ('note' in heading ? heading.note : undefined));
  // Columns of servers or log entries all have the same width. Columns of different facts are sized individually.
  const hasEqualColumns = picture.kind === 'logs' || getServerAxis(picture) === 'columns';
  const minColumnWidth = Math.max(minColumnHeadingWidth, minCellWidthPx, 30);
  const sharedWidthRange = hasEqualColumns
    ? measureColumn([...indexes.flatMap(listColumnTexts), ...notes], minColumnWidth, 12)
    : undefined;
  return [
    measureColumn(
      rows.map(({ label }) => label),
      minRowHeadingWidth,
      PADDING_PX,
    ),
    ...indexes.map((index) => sharedWidthRange ?? measureColumn(listColumnTexts(index), minColumnWidth, 12)),
    measureColumn(
      rows.map(({ note }) => note),
      0,
      rows.some(({ note }) => note) ? PADDING_PX : 0,
    ),
  ];
}
