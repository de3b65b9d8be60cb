/** Decides which machines stand at the upper edge of the stage and which at the lower one. */
import type { BoardState } from '#simulation/simulator/board.ts';

export type MachineRow = readonly number[];

/**
 * Clients stand above their servers if a phone has room for that, because most messages then cross the stage. Otherwise
 * the rows are equally long. The servers that are `inTable` have the lower row to themselves.
 */
export function splitMachineRows(
  { nodes }: BoardState,
  inTable: readonly number[] = [],
): readonly [MachineRow, MachineRow] {
  const order = [...nodes.keys()];
  if (inTable.length > 0) return [order.filter((node) => !inTable.includes(node)), inTable];
  const clients = order.filter((node) => nodes[node]?.isClient);
  const servers = order.filter((node) => !clients.includes(node));
  const longest = Math.max(clients.length, servers.length);
  const shortest = order.length - longest;
  // Three servers with a single client mostly talk to each other, so the first of them stands beside the client.
  const oppositeOfOne = clients.length === 1 ? 2 : 3;
  const hasRoom = shortest > 0 && longest <= (shortest > 1 ? MOST_SIDE_BY_SIDE : oppositeOfOne);
  const count = hasRoom ? clients.length : Math.ceil(order.length / 2);
  const all = shortest > 0 ? [...clients, ...servers] : order;
  return [all.slice(0, count), all.slice(count)];
}

/** So many machines stand side by side on a phone without being squeezed. */
const MOST_SIDE_BY_SIDE = 4;
