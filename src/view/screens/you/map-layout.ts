/** Where the key concepts stand on their map, and which of them are joined. */
import { linesOf, MAP_COLUMNS, overlappingPairs, rowsFor, type MapNode } from '#content/concept-map.ts';
import type { Point } from '#content/drawing.ts';
import type { Track } from '#content/track.ts';

interface Named {
  readonly id: string;
  readonly name: string;
}

export interface MapLayout {
  /** By concept. */
  readonly places: ReadonlyMap<string, MapNode>;
  readonly wires: readonly (readonly [string, string])[];
  /** How many nodes fit below each other. */
  readonly rows: number;
  /** How many more lines each row needs for names that wrap. */
  readonly extraLines: number;
}

/** Uses the course's own map if that has room for every key concept, and otherwise lays them out in rows. */
export function mapLayout(concepts: readonly Named[], map: Track['conceptMap']): MapLayout {
  const nodes = concepts.map(({ id, name }) => {
    const place = map?.places.find(({ concept }) => concept === id);
    return { id, at: place?.at, label: place?.label ?? name };
  });
  const placed = nodes.flatMap(({ id, at, label }) => (at ? { id, at, label } : []));
  if (!map || placed.length < nodes.length || overlappingPairs(placed).length > 0) return layoutInRows(nodes);
  const places = new Map(placed.map(({ id, ...node }) => [id, node]));
  const wires = map.links.filter((ends) => ends.every((id) => places.has(id)));
  return { places, wires, rows: rowsFor(nodes.length), extraLines: 0 };
}

/** One wire winds through the concepts in their order. */
function layoutInRows(nodes: readonly { readonly id: string; readonly label: string }[]): MapLayout {
  const rows = rowsFor(nodes.length);
  const columns = Math.min(MAP_COLUMNS, nodes.length);
  const placeOf = (index: number): Point => {
    const row = Math.floor(index / MAP_COLUMNS);
    const column = row % 2 === 0 ? index % MAP_COLUMNS : MAP_COLUMNS - 1 - (index % MAP_COLUMNS);
    return [columns > 1 ? (100 * column) / (columns - 1) : 50, rows > 1 ? (100 * row) / (rows - 1) : 50];
  };
  return {
    places: new Map(nodes.map(({ id, label }, index) => [id, { at: placeOf(index), label }])),
    wires: nodes.slice(1).map(({ id }, index) => [nodes[index]?.id ?? id, id]),
    rows,
    extraLines: Math.max(1, ...nodes.map(({ label }) => linesOf(label))) - 1,
  };
}
