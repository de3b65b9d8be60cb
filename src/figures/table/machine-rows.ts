/** Decides which machines stand above the network and which below it. */
import type { TableNode } from '#simulator/table.ts';

/** Machines that stand next to each other, inside one frame if they share a zone. */
export interface MachineGroup {
  readonly zone: string | undefined;
  readonly nodes: readonly number[];
}

export type MachineRow = readonly MachineGroup[];

/**
 * Clients stand above their servers if a phone has room for that, because most messages then cross the network. A zone is
 * never torn apart. Otherwise the rows are equally long.
 */
export function machineRows(nodes: readonly TableNode[], order: readonly number[]): readonly [MachineRow, MachineRow] {
  if (nodes.some(({ zone }) => zone !== undefined)) return rowsOfZones(nodes, order);
  const clients = order.filter((node) => nodes[node]?.isClient);
  const servers = order.filter((node) => !clients.includes(node));
  const longest = Math.max(clients.length, servers.length);
  const shortest = order.length - longest;
  const hasRoom = shortest > 0 && longest <= (shortest > 1 ? 4 : 3);
  const count = hasRoom ? clients.length : Math.ceil(order.length / 2);
  const all = shortest > 0 ? [...clients, ...servers] : order;
  return [[{ zone: undefined, nodes: all.slice(0, count) }], [{ zone: undefined, nodes: all.slice(count) }]];
}

export const machinesIn = (row: MachineRow): readonly number[] => row.flatMap(({ nodes }) => nodes);

function rowsOfZones(nodes: readonly TableNode[], order: readonly number[]): readonly [MachineRow, MachineRow] {
  const zones = [...new Set(order.map((node) => nodes[node]?.zone))];
  const groups = zones.map((zone) => ({ zone, nodes: order.filter((node) => nodes[node]?.zone === zone) }));
  const imbalance = (count: number): number => Math.abs(2 * machinesIn(groups.slice(0, count)).length - order.length);
  const [count = 1] = groups.map((_, place) => place + 1).toSorted((one, other) => imbalance(one) - imbalance(other));
  return [groups.slice(0, count), groups.slice(count)];
}
