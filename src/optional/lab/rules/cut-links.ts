/** Groups a world's cut links into the terms that people use: cut-off nodes, islands and network splits. */
import { groupBy } from '#base/group-by.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import { isLinkCut, type World } from '#simulation/simulator/world.ts';

export type NodePair = readonly [NodeId, NodeId];
type CutLinks = Pick<World<AnyProtocol>, 'cuts'>;

/** Two groups of nodes. Every link from one group to the other is cut. */
export interface NetworkSplit {
  readonly sides: readonly [readonly NodeId[], readonly NodeId[]];
  readonly links: readonly NodePair[];
}

export const toHealMoves = (links: readonly NodePair[]): readonly Move<AnyProtocol>[] =>
  links.map((between) => ({ kind: 'heal', between }));

/**
 * Finds the nodes whose links to all the other nodes are cut. In a two-node cluster there are none, because neither
 * node is more cut off than the other.
 */
export function findCutOffNodes(world: CutLinks, nodes: readonly NodeId[]): readonly NodeId[] {
  return nodes.length < 3
    ? []
    : nodes.filter((node) => nodes.every((peer) => peer === node || isLinkCut(world, node, peer)));
}

/**
 * Finds the network's connected components, except for the largest, which counts as the rest of the cluster. In a tie,
 * that's the one whose last node comes first in `nodes`. Returns nothing for fewer than three nodes.
 */
export function findIslands(world: CutLinks, nodes: readonly NodeId[]): readonly (readonly NodeId[])[] {
  let groups: readonly (readonly NodeId[])[] = [];
  for (const node of nodes) {
    const reachableGroups = groups.filter((group) => group.some((peer) => !isLinkCut(world, node, peer)));
    groups = [...groups.filter((group) => !reachableGroups.includes(group)), [...reachableGroups.flat(), node]];
  }
  return nodes.length < 3 ? [] : groups.toSorted((a, b) => b.length - a.length).slice(1);
}

/**
 * Finds the links to heal in order to reconnect a cut-off node. Its links to other cut-off nodes stay cut, unless every
 * peer is cut off.
 */
export function findLinksToReconnect(world: CutLinks, node: NodeId, nodes: readonly NodeId[]): readonly NodePair[] {
  const cutOffNodes = findCutOffNodes(world, nodes);
  const peers = nodes.filter((peer) => peer !== node);
  const connectedPeers = peers.filter((peer) => !cutOffNodes.includes(peer));
  return (connectedPeers.length > 0 ? connectedPeers : peers).map((peer) => toNodePair(node, peer));
}

/**
 * Groups the nodes by the peers that their links are cut to, and returns a split for each pair of groups whose links
 * are cut. The links between two such groups are either all cut or all working.
 */
export function findNetworkSplits(world: CutLinks, nodes: readonly NodeId[]): readonly NetworkSplit[] {
  const groupsByCutPeers = groupBy(nodes, (node) => nodes.filter((peer) => isLinkCut(world, node, peer)).join());
  const groups = [...groupsByCutPeers.values()];
  return groups.flatMap((sideA, index) =>
    groups.slice(index + 1).flatMap((sideB): NetworkSplit[] => {
      const links = sideA.flatMap((nodeA) => sideB.map((nodeB) => toNodePair(nodeA, nodeB)));
      return links.every(([low, high]) => isLinkCut(world, low, high)) ? [{ sides: [sideA, sideB], links }] : [];
    }),
  );
}

/** Puts the lower ID first. */
export const toNodePair = (a: NodeId, b: NodeId): NodePair => [Math.min(a, b), Math.max(a, b)];
