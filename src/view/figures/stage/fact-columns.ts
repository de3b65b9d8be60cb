/** Shares the width of the board between the headings of the table of facts and its servers. All numbers are pixels. */
import { getTagCellTexts, type FactRow } from './fact-rows.ts';
import { measureTextWidth, type PageFont } from './measure-text.ts';

/** These match `fact-table.module.css`. */
const TEXT_SIZE = 13;
const CELL_PADDING = 8;
const ENTRY_PADDING = 10;
const DISK_WIDTH = 15;
/** A heading wraps rather than take more than this share of the width. */
const LARGEST_SHARE = 0.3;

/**
 * The width of the column of headings. It is 0 if a word would then not fit into its cell, as with large text on a narrow
 * phone, and each heading stands above its row instead.
 */
export function computeHeadingWidth(
  rows: readonly FactRow[],
  columns: number,
  width: number,
  showsDisk: boolean,
  lettering: PageFont,
): number {
  const widestWord = (text: string, weight: number): number =>
    Math.max(...text.split(' ').map((word) => measureTextWidth(word, weight, TEXT_SIZE, lettering)));
  const headings = rows.map((row) => {
    const extra = CELL_PADDING / 2 + (showsDisk && isFactRowOnDisk(row) ? DISK_WIDTH * lettering.scale : 0);
    const whole = measureTextWidth(row.heading, 400, TEXT_SIZE, lettering);
    return { whole: whole + extra, least: widestWord(row.heading, 400) + extra };
  });
  const words = rows
    .flatMap(({ contents }) => contents.flat())
    .flatMap((tag) => getTagCellTexts(tag).map((text) => widestWord(text, 600) + (tag.row ? ENTRY_PADDING : 0)));
  const left = width - columns * (CELL_PADDING + Math.max(0, ...words));
  const least = Math.max(0, ...headings.map((heading) => heading.least));
  const whole = Math.max(0, ...headings.map((heading) => heading.whole));
  return least > left ? 0 : Math.ceil(Math.max(least, Math.min(whole, left, width * LARGEST_SHARE)));
}

export const isFactRowOnDisk = ({ contents }: FactRow): boolean => contents.flat().some((tag) => tag.isOnDisk);
