import type { PictureOf } from '#content/figures/picture.ts';
import { listDistinctParts, getAvailableWidth, getColumnFraction } from './sketch.ts';

type Network = PictureOf<'network'>;

export interface NetworkPosition {
  readonly x: number;
  readonly row: number;
  /** How wide its note may be. */
  readonly room: number;
}

type Seat = readonly [id: string, share: number];

/** Where each node stands that any state of the picture has, by its id. */
export function computeNetworkPositions(
  states: readonly Network[],
  width: number,
): ReadonlyMap<string, NetworkPosition> {
  const ids = listDistinctParts(states.map(({ nodes }) => nodes)).map(({ id }) => id);
  const places = new Map<string, NetworkPosition>();
  for (const [row, seats] of rowsOf(states[0]?.places ?? 'row', ids).entries()) {
    const taken = seats.filter(([id]) => ids.includes(id));
    const xs = taken.map(([, share]) => share * width);
    for (const [id, share] of taken)
      places.set(id, { x: share * width, row, room: getAvailableWidth(share * width, xs, width) });
  }
  return places;
}

export const parseRowIds = (row: string): readonly string[] => row.trim().split(/\s+/);

function rowsOf(places: NonNullable<Network['places']>, ids: readonly string[]): readonly (readonly Seat[])[] {
  if (places === 'ring' && ids.length > 2) return ringOf(ids);
  const rows = typeof places === 'string' ? [ids] : places.map(parseRowIds);
  return rows.map((row) => row.map((id, index) => [id, getColumnFraction(index, row.length)]));
}

/** Clockwise from the top. Two nodes that mirror each other share a row. */
function ringOf(ids: readonly string[]): readonly (readonly Seat[])[] {
  const sines = ids.map((_, index) => Math.sin((2 * Math.PI * index) / ids.length));
  const seats = ids.map((id, index): Seat => [id, 0.5 + (0.31 * (sines[index] ?? 0)) / Math.max(...sines)]);
  return Array.from({ length: Math.floor(ids.length / 2) + 1 }, (_, row) =>
    seats.filter((_seat, index) => index === row || index === ids.length - row),
  );
}
