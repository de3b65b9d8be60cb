import type { NodeId } from '#simulation/simulator/protocol.ts';

/** The nodes from 0 to `size` - 1 without `self`. */
export const otherNodes = (self: NodeId, size: number): readonly NodeId[] =>
  Array.from({ length: size }, (_, node) => node).filter((node) => node !== self);

/** A sorted list of nodes that includes `node`. States that hold the same nodes are then equal. */
export const addNodeSorted = (nodes: readonly NodeId[], node: NodeId): readonly NodeId[] =>
  nodes.includes(node) ? nodes : [...nodes, node].sort((one, other) => one - other);
