import type { NodeId } from '#simulation/simulator/protocol.ts';

/** Lists every node in a cluster of `size` nodes, except `self`. */
export const otherNodes = (self: NodeId, size: number): readonly NodeId[] =>
  Array.from({ length: size }, (_, node) => node).filter((node) => node !== self);

/** Adds `node` to a sorted list if it's missing. Sorting ensures that states with the same set of nodes are equal. */
export const addNodeSorted = (nodes: readonly NodeId[], node: NodeId): readonly NodeId[] =>
  nodes.includes(node) ? nodes : [...nodes, node].sort((a, b) => a - b);
