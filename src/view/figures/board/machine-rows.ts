/** Decides which nodes go along the top edge of the stage, and which along the bottom. */
import type { BoardState } from '#simulation/simulator/board.ts';

export type MachineRow = readonly number[];

/**
 * Returns the node indexes in the upper and lower rows. If there's a fact table, its servers have the lower row to
 * themselves. Otherwise, clients go above their servers if that fits on a phone, because most messages then cross the
 * stage. Failing that, the nodes are split evenly.
 */
export function splitMachineRows(
  { nodes }: BoardState,
  tableServers: readonly number[] = [],
): readonly [MachineRow, MachineRow] {
  const nodeIndexes = [...nodes.keys()];
  if (tableServers.length > 0) return [nodeIndexes.filter((node) => !tableServers.includes(node)), tableServers];
  const clients = nodeIndexes.filter((node) => nodes[node]?.isClient);
  const servers = nodeIndexes.filter((node) => !clients.includes(node));
  const largerGroupSize = Math.max(clients.length, servers.length);
  const smallerGroupSize = nodeIndexes.length - largerGroupSize;
  // A single node can face up to three others, but a single client only two. Three servers with one client mostly talk
  // to each other, so they're split evenly, which puts the first server next to the client.
  const maxOppositeSingleNode = clients.length === 1 ? 2 : 3;
  const canSplitByRole =
    smallerGroupSize > 0 && largerGroupSize <= (smallerGroupSize > 1 ? MAX_NODES_PER_ROW : maxOppositeSingleNode);
  const upperRowSize = canSplitByRole ? clients.length : Math.ceil(nodeIndexes.length / 2);
  const orderedNodes = smallerGroupSize > 0 ? [...clients, ...servers] : nodeIndexes;
  return [orderedNodes.slice(0, upperRowSize), orderedNodes.slice(upperRowSize)];
}

/** The number of nodes that fit comfortably side by side on a phone. */
const MAX_NODES_PER_ROW = 4;
