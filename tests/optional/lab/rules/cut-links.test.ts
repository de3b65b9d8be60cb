import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  toNodePair,
  findCutOffNodes,
  findLinksToReconnect,
  findNetworkSplits,
  type NodePair,
} from '#optional/lab/rules/cut-links.ts';

const listAllLinks = (nodeIds: readonly number[]): NodePair[] =>
  nodeIds.flatMap((a, index) => nodeIds.slice(index + 1).map((b) => toNodePair(a, b)));

const nodes = [0, 1, 2, 3, 4];
const removeCuts = (cuts: readonly NodePair[], healedLinks: readonly NodePair[]) => ({
  cuts: cuts.filter((cut) => !healedLinks.some((link) => link.join() === cut.join())),
});

test('the splits account for every cut link exactly once, and for no other link', async () => {
  await fc.assert(
    fc.property(fc.subarray([...listAllLinks(nodes)]), (cuts) => {
      const links = findNetworkSplits({ cuts }, nodes).flatMap((split) => split.links);
      expect(links.map(String).toSorted()).toEqual(cuts.map(String).toSorted());
    }),
  );
});

test('a network that is cut in two is one split', () => {
  const cuts = [0, 1].flatMap((a) => [2, 3, 4].map((b): NodePair => [a, b]));
  expect(findNetworkSplits({ cuts }, nodes).map(({ sides }) => sides)).toEqual([
    [
      [0, 1],
      [2, 3, 4],
    ],
  ]);
});

test('a reconnected node reaches every node except those that are still cut off', () => {
  const cuts = listAllLinks(nodes).filter((link) => link.includes(3) || link.includes(4));
  expect(findCutOffNodes({ cuts }, nodes)).toEqual([3, 4]);
  const reconnectedWorld = removeCuts(cuts, findLinksToReconnect({ cuts }, 3, nodes));
  expect(findCutOffNodes(reconnectedWorld, nodes)).toEqual([4]);
  // Node 4 is still cut off from each of the other four.
  expect(reconnectedWorld.cuts).toHaveLength(4);
});

test('if all nodes are cut off, the first one to be reconnected reaches all the others', () => {
  const cuts = listAllLinks(nodes);
  const reconnectedWorld = removeCuts(cuts, findLinksToReconnect({ cuts }, 2, nodes));
  expect(reconnectedWorld.cuts.filter((link) => link.includes(2))).toEqual([]);
});
