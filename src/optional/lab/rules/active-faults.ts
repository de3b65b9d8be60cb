/** Lists the faults that currently affect the cluster, and how to repair each one. */
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import type { NetworkFault } from '#simulation/simulator/schedule-options.ts';
import type { World } from '#simulation/simulator/world.ts';
import { toHealMoves, findCutOffNodes, findLinksToReconnect, findNetworkSplits } from './cut-links.ts';
import type { LabConfig } from './lab-config.ts';
import type { RunPath } from './lab-settings.ts';

export interface ActiveFault {
  /** Such as "B is down". For a network partition, the names of the nodes on each side. */
  readonly text: string | readonly [string, string];
  /** The label of the repair button, such as "Restart B". */
  readonly repairLabel: string;
  /** The moves that repair the fault. */
  readonly moves: readonly Move<AnyProtocol>[];
  /** The network faults (message loss or duplication) that the repair ends. Absent if `moves` repair everything. */
  readonly networkFaults?: readonly NetworkFault[];
}

/**
 * Lists stopped nodes, cut-off nodes, partitions among the other nodes, and then message loss and duplication. The
 * run's path shows whether the learner has already ended the loss or duplication.
 */
export function listActiveFaults(
  { names, order, timed }: LabConfig,
  world: World<AnyProtocol>,
  { made: interventions }: RunPath,
): readonly ActiveFault[] {
  const formatNames = (nodes: readonly NodeId[]): string => nodes.map((node) => names[node]).join(', ');
  const cutOffNodes = findCutOffNodes(world, order);
  const connectedNodes = order.filter((node) => !cutOffNodes.includes(node));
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
    ...cutOffNodes.map((node) => ({
      text: `${names[node]} is cut off`,
      repairLabel: `Reconnect ${names[node]}`,
      moves: toHealMoves(findLinksToReconnect(world, node, order)),
    })),
    ...findNetworkSplits(world, connectedNodes).map(({ sides: [sideA, sideB], links }) => ({
      text: [formatNames(sideA), formatNames(sideB)] as const,
      repairLabel: `Repair the network between ${formatNames(sideA)} and ${formatNames(sideB)}`,
      moves: toHealMoves(links),
    })),
    ...describeNetworkFaults(
      (['loss', 'duplication'] as const).filter(
        (fault) =>
          timed.link[fault] > 0 &&
          !interventions.some((intervention) => 'repaired' in intervention && intervention.repaired === fault),
      ),
      timed.link,
    ),
  ];
}

/**
 * Combines the faults into one entry, such as "Messages: 2% lost, 1% duplicated". Returns no entry if there are none.
 */
function describeNetworkFaults(
  networkFaults: readonly NetworkFault[],
  rates: Readonly<Record<NetworkFault, number>>,
): ActiveFault[] {
  const descriptions = networkFaults.map(
    (fault) => `${Number((rates[fault] * 100).toPrecision(2))}% ${fault === 'loss' ? 'lost' : 'duplicated'}`,
  );
  return networkFaults.length === 0
    ? []
    : [
        {
          text: `Messages: ${descriptions.join(', ')}`,
          repairLabel: 'Deliver every message once',
          moves: [],
          networkFaults,
        },
      ];
}
