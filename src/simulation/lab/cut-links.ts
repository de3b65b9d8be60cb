/** The cut links of a world, put together in the way in which people speak about them. */
import { groupBy } from '#base/group-by.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import { isLinkCut, type World } from '#simulation/simulator/world.ts';

export type NodePair = readonly [NodeId, NodeId];
type Cuts = Pick<World<AnyProtocol>, 'cuts'>;

/** Two groups of nodes. Every link from one group to the other is cut. */
export interface NetworkSplit {
  readonly sides: readonly [readonly NodeId[], readonly NodeId[]];
  readonly links: readonly NodePair[];
}

export const toHealMoves = (links: readonly NodePair[]): readonly Move<AnyProtocol>[] =>
  links.map((between) => ({ kind: 'heal', between }));

/** The nodes that reach no other node. Of two nodes, neither is more cut off than the other, so there are none. */
export function findCutOffNodes(world: Cuts, nodes: readonly NodeId[]): readonly NodeId[] {
  return nodes.length < 3
    ? []
    : nodes.filter((node) => nodes.every((other) => other === node || isLinkCut(world, node, other)));
}

/** The groups of nodes that reach nobody outside their group, without the largest, which counts as the rest. */
export function findIslands(world: Cuts, nodes: readonly NodeId[]): readonly (readonly NodeId[])[] {
  let groups: readonly (readonly NodeId[])[] = [];
  for (const node of nodes) {
    const reached = groups.filter((group) => group.some((other) => !isLinkCut(world, node, other)));
    groups = [...groups.filter((group) => !reached.includes(group)), [...reached.flat(), node]];
  }
  return nodes.length < 3 ? [] : groups.toSorted((one, other) => other.length - one.length).slice(1);
}

/**
 * The links that have to work again to reconnect a node that is cut off. Other nodes that are cut off stay so, except
 * if there is nobody else.
 */
export function findLinksToReconnect(world: Cuts, node: NodeId, nodes: readonly NodeId[]): readonly NodePair[] {
  const cutOff = findCutOffNodes(world, nodes);
  const others = nodes.filter((other) => other !== node);
  const connected = others.filter((other) => !cutOff.includes(other));
  return (connected.length > 0 ? connected : others).map((other) => toNodePair(node, other));
}

/**
 * The fewest splits that explain the cuts between these nodes. Nodes that have lost their links to the same others
 * belong together, so between two such groups either all links are cut or none is.
 */
export function findNetworkSplits(world: Cuts, nodes: readonly NodeId[]): readonly NetworkSplit[] {
  const groups = groupBy(nodes, (node) => nodes.filter((other) => isLinkCut(world, node, other)).join());
  const all = [...groups.values()];
  return all.flatMap((ones, index) =>
    all.slice(index + 1).flatMap((others): NetworkSplit[] => {
      const links = ones.flatMap((one) => others.map((other) => toNodePair(one, other)));
      return links.every(([low, high]) => isLinkCut(world, low, high)) ? [{ sides: [ones, others], links }] : [];
    }),
  );
}

export const toNodePair = (one: NodeId, other: NodeId): NodePair => [Math.min(one, other), Math.max(one, other)];
