/** Everything that is wrong with the cluster at one moment, and what repairs it. */
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import type { NetworkFault } from '#simulation/simulator/schedule-options.ts';
import type { World } from '#simulation/simulator/world.ts';
import { toHealMoves, findCutOffNodes, findLinksToReconnect, findNetworkSplits } from './cut-links.ts';
import type { LabConfig } from './lab-config.ts';
import type { RunPath } from './lab-settings.ts';

export interface ActiveFault {
  /** Such as "B is down". For a cut, what stands on each side of it. */
  readonly text: string | readonly [string, string];
  /** What the reader does by repairing it, such as "Restart B". */
  readonly repairLabel: string;
  readonly moves: readonly Move<AnyProtocol>[];
  /** The faults of the network that end. Absent if moves repair everything. */
  readonly ends?: readonly NetworkFault[];
}

/** `past` is what has led to this world, because the reader may have repaired the network on the way. */
export function listActiveFaults(
  { names, order, timed }: LabConfig,
  world: World<AnyProtocol>,
  { made }: RunPath,
): readonly ActiveFault[] {
  const list = (nodes: readonly NodeId[]): string => nodes.map((node) => names[node]).join(', ');
  const cutOff = findCutOffNodes(world, order);
  const connected = order.filter((node) => !cutOff.includes(node));
  return [
    ...order.flatMap((node): ActiveFault[] => {
      const { status } = world.nodes[node] ?? {};
      if (status === 'down') {
        return [
          { text: `${names[node]} is down`, repairLabel: `Restart ${names[node]}`, moves: [{ kind: 'restart', node }] },
        ];
      }
      if (status !== 'paused') return [];
      return [
        { text: `${names[node]} is paused`, repairLabel: `Resume ${names[node]}`, moves: [{ kind: 'resume', node }] },
      ];
    }),
    ...cutOff.map((node) => ({
      text: `${names[node]} is cut off`,
      repairLabel: `Reconnect ${names[node]}`,
      moves: toHealMoves(findLinksToReconnect(world, node, order)),
    })),
    ...findNetworkSplits(world, connected).map(({ sides: [ones, others], links }) => ({
      text: [list(ones), list(others)] as const,
      repairLabel: `Repair the network between ${list(ones)} and ${list(others)}`,
      moves: toHealMoves(links),
    })),
    ...networkFault(
      (['loss', 'duplication'] as const).filter(
        (fault) => timed.link[fault] > 0 && !made.some((each) => 'repaired' in each && each.repaired === fault),
      ),
      timed.link,
    ),
  ];
}

/** "Messages: 2% lost, 1% arrive twice". */
function networkFault(ends: readonly NetworkFault[], shares: Readonly<Record<NetworkFault, number>>): ActiveFault[] {
  const parts = ends.map(
    (fault) => `${Number((shares[fault] * 100).toPrecision(2))}% ${fault === 'loss' ? 'lost' : 'duplicated'}`,
  );
  return ends.length === 0
    ? []
    : [{ text: `Messages: ${parts.join(', ')}`, repairLabel: 'Deliver every message once', moves: [], ends }];
}
