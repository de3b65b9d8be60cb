/** Decides which nodes go along the top edge of the stage, and which along the bottom. */
import type { BoardState } from '#simulation/simulator/board.ts';

export type MachineRow = readonly number[];

/**
 * Returns the upper and lower rows. Clients go above their servers if that fits on a phone, because most messages then
 * cross the stage. Otherwise, the nodes are split evenly. If there's a fact table, its servers have the lower row to
 * themselves.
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
  // Three servers with a single client mostly talk to each other, so the first server goes next to the client.
  const maxOppositeSingleNode = clients.length === 1 ? 2 : 3;
  const canSplitByRole =
    smallerGroupSize > 0 && largerGroupSize <= (smallerGroupSize > 1 ? MAX_NODES_PER_ROW : maxOppositeSingleNode);
  const upperRowSize = canSplitByRole ? clients.length : Math.ceil(nodeIndexes.length / 2);
  const orderedNodes = smallerGroupSize > 0 ? [...clients, ...servers] : nodeIndexes;
  return [orderedNodes.slice(0, upperRowSize), orderedNodes.slice(upperRowSize)];
}

/** The number of nodes that fit comfortably side by side on a phone. */
const MAX_NODES_PER_ROW = 4;
