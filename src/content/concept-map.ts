/** Estimates the room that names need on the map of key concepts. The sizes follow `concept-map.module.css` on a phone. */
import type { Point } from './drawing.ts';

export interface MapNode {
  /** Across and down, each from 0 to 100. */
  readonly at: Point;
  readonly label: string;
}

export const MAP_COLUMNS = 3;

const MAP_WIDTH_EM = 18;
const ROW_EM = 6.4;
const LETTER_EM = 0.55;
const NARROWEST_NODE_EM = 3;
const WIDEST_NODE_EM = 8.5;
/** The circle and one line of its name, with a little space below. */
const NODE_HEIGHT_EM = 4.5;
/** This many letters fit on a line even on the narrowest map. */
const LINE_LETTERS = 12;

export const rowsFor = (nodes: number): number => Math.ceil(nodes / MAP_COLUMNS);

/** The pairs of nodes in which one would cover the other or its name. */
export function overlappingPairs<Node extends MapNode>(nodes: readonly Node[]): readonly (readonly [Node, Node])[] {
  const heightEm = (rowsFor(nodes.length) - 1) * ROW_EM;
  const overlap = (one: Node, other: Node): boolean =>
    (Math.abs(one.at[0] - other.at[0]) / 100) * MAP_WIDTH_EM < (widthEmOf(one) + widthEmOf(other)) / 2 &&
    (Math.abs(one.at[1] - other.at[1]) / 100) * heightEm < NODE_HEIGHT_EM;
  return nodes.flatMap((node, index) =>
    nodes
      .slice(0, index)
      .filter((earlier) => overlap(earlier, node))
      .map((earlier) => [earlier, node] as const),
  );
}

/** How many lines a name takes at most once it is wrapped. */
export const linesOf = (label: string): number =>
  label.match(new RegExp(`\\S.{0,${LINE_LETTERS - 1}}(?=\\s|$)|\\S{${LINE_LETTERS}}`, 'g'))?.length ?? 1;

const widthEmOf = ({ label }: MapNode): number =>
  Math.min(WIDEST_NODE_EM, Math.max(NARROWEST_NODE_EM, label.length * LETTER_EM));
