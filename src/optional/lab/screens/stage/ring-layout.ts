/** Positions a cluster's nodes on the lab's stage. All lengths are in pixels. */
import { NODE_OUTER_RADIUS, type NodePlacement, type StageSize } from '#view/figures/board/stage-geometry.ts';

/**
 * Returns each node's placement, indexed by node ID. The nodes form a single ring, so that no wire passes through a
 * node and the top corners stay free. Clients go on the left.
 *
 * `order` lists the node IDs in display order. `pillHalfLengths`, indexed by node ID, says how much wider than a circle
 * each node is on each side.
 */
export function layOutLabRing(
  { width, height }: StageSize,
  order: readonly number[],
  clients: readonly number[],
  pillHalfLengths: readonly number[],
): readonly NodePlacement[] {
  const ring = [...clients.toReversed(), ...order.filter((node) => !clients.includes(node))];
  const nodeCount = ring.length;
  // Two clients face two servers in a square. Otherwise, the ring is rotated by about a quarter turn to bring the
  // clients to the left: an odd count has a node at the very top, and an even count has one at the far left.
  // Rotations are measured in nodes, clockwise from the top.
  const isSquare = nodeCount === 4 && clients.length === 2;
  const quarterTurn = nodeCount % 2 === 0 ? nodeCount / 4 : Math.round(nodeCount / 4);
  const rotationToLeft = isSquare ? -1.5 : -quarterTurn;
  const rotation = clients.length > 0 || nodeCount === 2 ? rotationToLeft : 0;
  const angles = ring.map((_, index) => (2 * Math.PI * (index + rotation)) / nodeCount);
  // On a stage that's wider than this, the ring is centred instead of stretched.
  const preferredWidth = nodeCount === 2 ? 460 : Math.max(340, height * 1.5);
  const margin = nodeCount > 3 ? 6 : 22;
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
    const pillHalfLength = pillHalfLengths[node] ?? 0;
    // Pull a wide node inwards, so that it stays at least 2 px from the stage's edge.
    const x = Math.min(
      Math.max(xs[index] ?? 0, NODE_OUTER_RADIUS + pillHalfLength + 2),
      width - NODE_OUTER_RADIUS - pillHalfLength - 2,
    );
    placements[node] = { at: [x, ys[index] ?? 0], pillHalfLength };
  });
  return placements;
}

/** Scales the values linearly so that they span the range. If they're all equal, they go in its middle. */
function scaleToRange(values: readonly number[], rangeStart: number, rangeEnd: number): readonly number[] {
  const min = Math.min(...values);
  const max = Math.max(...values);
  return values.map(
    (value) => rangeStart + (rangeEnd - rangeStart) * (max - min < 1e-6 ? 0.5 : (value - min) / (max - min)),
  );
}
