/** Positions a cluster's nodes on the lab's stage. All lengths are in pixels. */
import { NODE_OUTER_RADIUS, type NodePlacement, type StageSize } from '#view/figures/stage/stage-geometry.ts';

/**
 * Returns each node's placement, indexed by node ID. The nodes form a single ring, so that no wire passes through a
 * node and the top corners stay free. Clients go on the left.
 */
export function layOutLabRing(
  { width, height }: StageSize,
  order: readonly number[],
  clients: readonly number[],
  pillHalfLengths: readonly number[],
): readonly NodePlacement[] {
  const ring = [...clients.toReversed(), ...order.filter((node) => !clients.includes(node))];
  const count = ring.length;
  // Two clients face two servers in a square. Otherwise, the ring is rotated by about a quarter turn to bring the
  // clients to the left: an odd count has a node at the very top, and an even count has one at the far left.
  // Rotations are measured in nodes, clockwise from the top.
  const isSquare = count === 4 && clients.length === 2;
  const quarterTurn = count % 2 === 0 ? count / 4 : Math.round(count / 4);
  const rotationToLeft = isSquare ? -1.5 : -quarterTurn;
  const rotation = clients.length > 0 || count === 2 ? rotationToLeft : 0;
  const angles = ring.map((_, index) => (2 * Math.PI * (index + rotation)) / count);
  const preferredWidth = count === 2 ? 460 : Math.max(340, height * 1.5);
  const margin = count > 3 ? 6 : 22;
  const sideInset = Math.max(0, (width - preferredWidth) / 2) + NODE_OUTER_RADIUS + (isSquare ? 46 : margin);
  const xs = scaleToRange(angles.map(Math.sin), sideInset, width - sideInset);
  // Leave room for a line of captions above and below the ring.
  const ys = scaleToRange(
    angles.map((angle) => -Math.cos(angle)),
    NODE_OUTER_RADIUS + (isSquare ? 32 : 18),
    height - NODE_OUTER_RADIUS - 18,
  );
  const placements: NodePlacement[] = [];
  ring.forEach((node, index) => {
    const half = pillHalfLengths[node] ?? 0;
    const x = Math.min(Math.max(xs[index] ?? 0, NODE_OUTER_RADIUS + half + 2), width - NODE_OUTER_RADIUS - half - 2);
    placements[node] = { at: [x, ys[index] ?? 0], half };
  });
  return placements;
}

/** Scales the values linearly so that they span the range. If they're all equal, they go in its middle. */
function scaleToRange(values: readonly number[], from: number, to: number): readonly number[] {
  const min = Math.min(...values);
  const max = Math.max(...values);
  return values.map((value) => from + (to - from) * (max - min < 1e-6 ? 0.5 : (value - min) / (max - min)));
}
