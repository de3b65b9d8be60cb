/** Decides which messages get a button on a phone, and where. Positions are fractions of a row's width. */
import { canWrapWithoutBreaking, wrapBalanced } from '#view/figures/pictures/text-width.ts';
import type { PictureSpace } from '#view/figures/pictures/use-picture-space.ts';
import type { MessageButton } from './message-buttons.ts';
import { preventNameBreaks } from './name-breaks.ts';

export interface RowLayout {
  /** In reading order. */
  readonly buttons: readonly PlacedButton[];
  /** The width of every button, including the gap around it. */
  readonly width: number;
}

export interface PlacedButton extends MessageButton {
  /** The centre of the button, and that of its receiver's lane. */
  readonly x: number;
  readonly laneX: number;
  /** Counts upwards from the bottom row, which is 0. */
  readonly row: number;
}

export const MAX_CELLS = 5;
const MIN_CELLS = 2;
/** These have to match `play-board.module.css`. The inset is the gap, border and padding of a button. */
const FONT_SIZE_PX = 12;
const CELL_INSET_PX = 7;
const MAX_LINES = 3;

/**
 * Fits as many buttons into a row as their labels allow, and uses as few of `maxRows` rows as it can, with the oldest
 * messages at the top. If some are left over, the last cell stays free for the button that lists them. `isHinted`
 * identifies a button that must be shown.
 */
export function layOutRows(
  messages: readonly MessageButton[],
  lanes: readonly number[],
  space: PictureSpace,
  isHinted: (button: MessageButton) => boolean,
  maxRows: number,
): RowLayout {
  const select = (columns: number): readonly MessageButton[] => selectMessages(messages, columns * maxRows, isHinted);
  let maxCells = MAX_CELLS;
  while (maxCells > MIN_CELLS && !select(maxCells).every((button) => fitsCell(button, space, maxCells))) maxCells--;
  const rowCount = Math.min(maxRows, Math.max(1, Math.ceil(messages.length / maxCells)));
  // Fewer messages get wider buttons, but three cells are the minimum unless a label needs more space.
  const cells = Math.min(maxCells, Math.max(3, Math.ceil(messages.length / rowCount)));
  const width = 1 / cells;
  const shown = select(cells);
  const buttons = Array.from({ length: rowCount }, (_, index) => {
    const row = rowCount - 1 - index;
    const rowButtons = shown
      .slice(index * cells, (index + 1) * cells)
      .map((button) => ({ ...button, row, laneX: (lanes.indexOf(button.receiver) + 0.5) / lanes.length }))
      .toSorted((a, b) => a.laneX - b.laneX);
    const end = row === 0 && shown.length < messages.length ? 1 - width : 1;
    const xs = spreadOut(
      rowButtons.map(({ laneX }) => laneX),
      width,
      end,
    );
    return rowButtons.map((button, column) => ({ ...button, x: xs[column] ?? 0 }));
  });
  return { width, buttons: buttons.flat() };
}

/**
 * Returns the messages that get one of `cellCount` cells, in their original order. Those that can still make a
 * difference go first, and then the newest. Nothing else is considered, because it would give away the solution.
 */
export function selectMessages(
  messages: readonly MessageButton[],
  cellCount: number,
  isHinted: (button: MessageButton) => boolean,
): readonly MessageButton[] {
  if (messages.length <= cellCount) return messages;
  const rank = (button: MessageButton): number =>
    isHinted(button) ? 0 : 1 + Number(!button.move || button.isIdle === true);
  const selected = messages
    .toReversed()
    .toSorted((a, b) => rank(a) - rank(b))
    .slice(0, cellCount - 1);
  return messages.filter((button) => selected.includes(button));
}

function fitsCell({ label, detail = '' }: MessageButton, { widthPx, scale }: PictureSpace, cellCount: number): boolean {
  const textWidthPx = widthPx / cellCount - CELL_INSET_PX;
  const font = { size: FONT_SIZE_PX * scale };
  const texts = [label, detail].filter(Boolean).map(preventNameBreaks);
  return (
    texts.every((text) => canWrapWithoutBreaking(text, textWidthPx, font)) &&
    texts.flatMap((text) => wrapBalanced(text, textWidthPx, font)).length <= MAX_LINES
  );
}

/**
 * Moves sorted centres as little as possible, so that boxes of this `width` lie between 0 and `end` without
 * overlapping. Boxes that would overlap form a group, which is centred on what its members ask for.
 */
function spreadOut(centres: readonly number[], width: number, end: number): readonly number[] {
  // Subtracting the boxes to its left turns "no overlap" into "the offsets never decrease".
  const groups: { offset: number; size: number }[] = [];
  for (const [index, centre] of centres.entries()) {
    let group = { offset: centre - (index + 0.5) * width, size: 1 };
    for (let previous = groups.at(-1); previous && previous.offset > group.offset; previous = groups.at(-1)) {
      const size = previous.size + group.size;
      group = { offset: (previous.offset * previous.size + group.offset * group.size) / size, size };
      groups.pop();
    }
    groups.push(group);
  }
  const maxOffset = end - centres.length * width;
  return groups
    .flatMap(({ offset, size }) => Array.from({ length: size }, () => Math.max(0, Math.min(maxOffset, offset))))
    .map((offset, index) => offset + (index + 0.5) * width);
}
