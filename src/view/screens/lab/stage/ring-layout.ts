/** Where the lab puts the nodes of a cluster. All numbers are pixels. */
import { NODE_OUTER_RADIUS, type NodePlacement, type StageSize } from '#view/figures/stage/stage-geometry.ts';

/**
 * By node. All stand on one ring, so that no wire passes through a node, and the upper corners stay free. The clients are
 * on the left.
 */
export function layOutLabRing(
  { width, height }: StageSize,
  order: readonly number[],
  clients: readonly number[],
  halves: readonly number[],
): readonly NodePlacement[] {
  const ring = [...clients.toReversed(), ...order.filter((node) => !clients.includes(node))];
  const count = ring.length;
  // Two clients face two servers. Otherwise, an odd number of nodes has one on top, and an even number has one on the left.
  const isSquare = count === 4 && clients.length === 2;
  const quarter = count % 2 === 0 ? count / 4 : Math.round(count / 4);
  const turn = isSquare ? -1.5 : -quarter;
  const first = clients.length > 0 || count === 2 ? turn : 0;
  const angles = ring.map((_, index) => (2 * Math.PI * (index + first)) / count);
  const wanted = count === 2 ? 460 : Math.max(340, height * 1.5);
  const margin = count > 3 ? 6 : 22;
  const side = Math.max(0, (width - wanted) / 2) + NODE_OUTER_RADIUS + (isSquare ? 46 : margin);
  const xs = spread(angles.map(Math.sin), side, width - side);
  // Above and below the ring, there is a line of words.
  const ys = spread(
    angles.map((angle) => -Math.cos(angle)),
    NODE_OUTER_RADIUS + (isSquare ? 32 : 18),
    height - NODE_OUTER_RADIUS - 18,
  );
  const places: NodePlacement[] = [];
  ring.forEach((node, index) => {
    const half = halves[node] ?? 0;
    const x = Math.min(Math.max(xs[index] ?? 0, NODE_OUTER_RADIUS + half + 2), width - NODE_OUTER_RADIUS - half - 2);
    places[node] = { at: [x, ys[index] ?? 0], half };
  });
  return places;
}

/** Stretches numbers so that they fill a range. If they are all equal, they stand in its middle. */
function spread(values: readonly number[], from: number, to: number): readonly number[] {
  const least = Math.min(...values);
  const most = Math.max(...values);
  return values.map((value) => from + (to - from) * (most - least < 1e-6 ? 0.5 : (value - least) / (most - least)));
}
