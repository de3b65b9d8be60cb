/** Divides the board's width between the fact table's headings and its server columns. All lengths are in pixels. */
import { getWideLettersExtraPx } from '../wide-letters.ts';
import { getTagCellTexts, type FactRow } from './fact-rows.ts';
import { measureTextWidth, type PageFont } from './measure-text.ts';

/** These match `fact-table.module.css`. */
const FONT_SIZE = 13;
const CELL_PADDING = 8;
const ENTRY_PADDING = 10;
const DISK_ICON_WIDTH = 15;
/** A heading wraps rather than taking more than this fraction of the width. */
const MAX_HEADING_FRACTION = 0.3;

/**
 * Returns the width of the heading column. If that column would leave too little space for a word in a cell, as with
 * large text on a narrow phone, returns 0, and each heading goes above its row instead.
 */
export function computeHeadingWidth(
  rows: readonly FactRow[],
  columnCount: number,
  width: number,
  showsDisk: boolean,
  pageFont: PageFont,
): number {
  // The font weight is 400 for headings and 600 for cells.
  const measure = (text: string, weight: number): number =>
    measureTextWidth(text, weight, FONT_SIZE, pageFont) +
    (pageFont.hasWideLetters ? getWideLettersExtraPx(text, FONT_SIZE * pageFont.scale) : 0);
  const measureWidestWord = (text: string, weight: number): number =>
    Math.max(...text.split(' ').map((word) => measure(word, weight)));
  const headingWidths = rows.map((row) => {
    const extraWidth = CELL_PADDING / 2 + (showsDisk && isFactRowOnDisk(row) ? DISK_ICON_WIDTH * pageFont.scale : 0);
    const unwrappedWidth = measure(row.heading, 400);
    return { max: unwrappedWidth + extraWidth, min: measureWidestWord(row.heading, 400) + extraWidth };
  });
  const cellWordWidths = rows
    .flatMap(({ contents }) => contents.flat())
    .flatMap((tag) => getTagCellTexts(tag).map((text) => measureWidestWord(text, 600) + (tag.row ? ENTRY_PADDING : 0)));
  const remainingWidth = width - columnCount * (CELL_PADDING + Math.max(0, ...cellWordWidths));
  const minWidth = Math.max(0, ...headingWidths.map((heading) => heading.min));
  const maxWidth = Math.max(0, ...headingWidths.map((heading) => heading.max));
  // Give the headings enough width to avoid wrapping if there's room, and at least enough for their longest word.
  return minWidth > remainingWidth
    ? 0
    : Math.ceil(Math.max(minWidth, Math.min(maxWidth, remainingWidth, width * MAX_HEADING_FRACTION)));
}

export const isFactRowOnDisk = ({ contents }: FactRow): boolean => contents.flat().some((tag) => tag.isOnDisk);
