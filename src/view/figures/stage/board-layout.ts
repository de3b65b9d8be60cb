/** Where the board puts its nodes, and the inboxes through which messages reach them. All numbers are pixels. */
import type { Point } from '#content/figures/drawing.ts';
import type { BoardNode } from '#simulation/simulator/board.ts';
import {
  distanceFromLine,
  getPillHalfLength,
  TAP_TARGET_SIZE,
  type StageLink,
  type NodePlacement,
  type StageSize,
} from './stage-geometry.ts';

export interface NodeSeat {
  readonly place: NodePlacement;
  /** What is written in the node. If its name is too long for its column, this is a short form. */
  readonly label: string;
  readonly isAbove: boolean;
  /** How far it stands from its edge of the stage. Its tags follow it. */
  readonly inset: number;
  /** Whether it heads a column of the table of facts. */
  readonly isInTable: boolean;
  /** Where the player taps to let a message arrive here. */
  readonly inbox: Point;
}

/** The outer nodes of a long row stand so much further in, so that a wire between them passes the others. */
const INSET = 28;
/** A row of two leaves this share of the width free between its columns, for the chips. */
export const TWO_COLUMN_GAP_FRACTION = 0.12;

/**
 * By node. `rows` are the nodes at the upper and the lower edge, and `wires` the pairs that talk to each other. If the lower row
 * stands above a table, its columns begin at `tableStart`.
 */
export function layOutSeats(
  room: StageSize,
  nodes: readonly BoardNode[],
  rows: readonly (readonly number[])[],
  wires: readonly StageLink[],
  tableStart?: number,
): readonly NodeSeat[] {
  const seats: NodeSeat[] = [];
  for (const [rowIndex, row] of rows.entries()) {
    const isAbove = rowIndex === 0;
    const inwards = isAbove ? 1 : -1;
    const skipsOne = ([one, other]: StageLink): boolean =>
      row.includes(one) && row.includes(other) && Math.abs(row.indexOf(one) - row.indexOf(other)) > 1;
    const start = isAbove ? undefined : tableStart;
    const width = room.width - (start ?? 0);
    const isCurved = start === undefined && wires.some(skipsOne);
    for (const [column, node] of row.entries()) {
      const inset = isCurved && (column === 0 || column === row.length - 1) ? INSET : 0;
      const x =
        start === undefined ? width * middleOf(column, row.length) : start + (width * (column + 0.5)) / row.length;
      const y = (isAbove ? 0 : room.height) + inwards * (TAP_TARGET_SIZE / 2 + inset);
      const label = labelOf(nodes[node]?.name ?? '', width / row.length);
      seats[node] = {
        place: { at: [x, y], half: getPillHalfLength(label) },
        label,
        isAbove,
        inset,
        isInTable: start !== undefined,
        inbox: [x, y + inwards * TAP_TARGET_SIZE],
      };
    }
  }
  return seats;
}

/** The crown stands beside its node, because its facts stand on one side of it and its inbox on the other. */
export const getCrownPosition = ({ place: { at, half }, isInTable }: NodeSeat): Point =>
  isInTable ? [at[0] - half - 22, at[1] - 16] : [at[0] - half - 29, at[1] - 8];

/** The middle of a column, as a share of the width. */
function middleOf(column: number, count: number): number {
  if (count !== 2) return (column + 0.5) / count;
  const fromEdge = (1 - TWO_COLUMN_GAP_FRACTION) / 4;
  return column === 0 ? fromEdge : 1 - fromEdge;
}

/** "Sentinel 2" becomes "S2" where it would touch its neighbours. */
function labelOf(name: string, width: number): string {
  if (TAP_TARGET_SIZE + 2 * getPillHalfLength(name) <= width) return name;
  const words = name.split(' ');
  return words.length === 1 ? name.slice(0, 2) : `${name.charAt(0)}${words.at(-1)?.charAt(0)}`;
}

/** A wire that ran behind a third node would seem to end there. */
export function isWireUnobstructed([one, other]: StageLink, seats: readonly NodeSeat[]): boolean {
  const at = (node: number): Point => (seats[node] as NodeSeat).place.at;
  return seats.every(
    ({ place }, node) =>
      node === one || node === other || distanceFromLine(place.at, at(one), at(other)) > TAP_TARGET_SIZE / 2,
  );
}

/** Where an arrow bends to get round the nodes of its row. The longer it is, the further it keeps from them. */
export function findBendPoint(link: StageLink, seats: readonly NodeSeat[]): Point | undefined {
  const [one, other] = link.map((node) => seats[node]) as [NodeSeat, NodeSeat];
  if (one.isAbove !== other.isAbove || isWireUnobstructed(link, seats)) return undefined;
  const [x1, y] = one.place.at;
  const [x2] = other.place.at;
  return [(x1 + x2) / 2, y + (one.isAbove ? 1 : -1) * Math.max(TAP_TARGET_SIZE, Math.abs(x2 - x1) / 3.5)];
}
