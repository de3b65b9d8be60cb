import type { PictureOf } from '#content/figures/picture.ts';
import { listDistinctParts, getAvailableWidth, getColumnFraction } from './canvas.ts';

type Network = PictureOf<'network'>;

export interface NetworkPosition {
  readonly x: number;
  /** The row's index, from the top. `layOutNetwork` computes the rows' y coordinates. */
  readonly row: number;
  readonly maxNoteWidth: number;
}

/** A node's ID and its horizontal position. */
type RowSlot = readonly [id: string, widthFraction: number];

/** Returns the position of every node that appears in any state of the picture, keyed by ID. */
export function computeNetworkPositions(
  states: readonly Network[],
  width: number,
): ReadonlyMap<string, NetworkPosition> {
  const ids = listDistinctParts(states.map(({ nodes }) => nodes)).map(({ id }) => id);
  const positions = new Map<string, NetworkPosition>();
  for (const [row, slots] of arrangeRows(states[0]?.places ?? 'row', ids).entries()) {
    // Skip placeholders, such as the dots in "a . b".
    const occupiedSlots = slots.filter(([id]) => ids.includes(id));
    const xs = occupiedSlots.map(([, widthFraction]) => widthFraction * width);
    for (const [id, widthFraction] of occupiedSlots) {
      positions.set(id, {
        x: widthFraction * width,
        row,
        maxNoteWidth: getAvailableWidth(widthFraction * width, xs, width),
      });
    }
  }
  return positions;
}

/** Splits a row of a network's `places`, such as "a . b", into IDs and placeholders. */
export const parseRowIds = (row: string): readonly string[] => row.trim().split(/\s+/);

/**
 * Returns the rows from top to bottom. `places` is 'row', 'ring' or a string of IDs for each row. A ring of fewer than
 * three nodes becomes a single row.
 */
function arrangeRows(places: NonNullable<Network['places']>, ids: readonly string[]): readonly (readonly RowSlot[])[] {
  if (places === 'ring' && ids.length > 2) return arrangeRing(ids);
  const rows = typeof places === 'string' ? [ids] : places.map(parseRowIds);
  return rows.map((row) => row.map((id, index) => [id, getColumnFraction(index, row.length)]));
}

/** Arranges the nodes clockwise from the top. Nodes that mirror each other on the left and right share a row. */
function arrangeRing(ids: readonly string[]): readonly (readonly RowSlot[])[] {
  const sines = ids.map((_, index) => Math.sin((2 * Math.PI * index) / ids.length));
  // The outermost nodes are 31% of the width from the centre.
  const slots = ids.map((id, index): RowSlot => [id, 0.5 + (0.31 * (sines[index] ?? 0)) / Math.max(...sines)]);
  return Array.from({ length: Math.floor(ids.length / 2) + 1 }, (_, row) =>
    slots.filter((_slot, index) => index === row || index === ids.length - row),
  );
}
