import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  toNodePair,
  findCutOffNodes,
  findLinksToReconnect,
  findNetworkSplits,
  type NodePair,
} from '#simulation/lab/cut-links.ts';

const linksOf = (all: readonly number[]): NodePair[] =>
  all.flatMap((one, index) => all.slice(index + 1).map((other) => toNodePair(one, other)));

const nodes = [0, 1, 2, 3, 4];
const without = (cuts: readonly NodePair[], healed: readonly NodePair[]) => ({
  cuts: cuts.filter((cut) => !healed.some((link) => link.join() === cut.join())),
});

test('splits explain every cut exactly once, and nothing else', () => {
  fc.assert(
    fc.property(fc.subarray([...linksOf(nodes)]), (cuts) => {
      const links = findNetworkSplits({ cuts }, nodes).flatMap((split) => split.links);
      expect(links.map(String).toSorted()).toEqual(cuts.map(String).toSorted());
    }),
  );
});

test('a network that is cut in two is one split', () => {
  const cuts = [0, 1].flatMap((one) => [2, 3, 4].map((other): NodePair => [one, other]));
  expect(findNetworkSplits({ cuts }, nodes).map(({ sides }) => sides)).toEqual([
    [
      [0, 1],
      [2, 3, 4],
    ],
  ]);
});

test('a node that is reconnected reaches everybody except for those who are cut off themselves', () => {
  const cuts = linksOf(nodes).filter((link) => link.includes(3) || link.includes(4));
  expect(findCutOffNodes({ cuts }, nodes)).toEqual([3, 4]);
  const after = without(cuts, findLinksToReconnect({ cuts }, 3, nodes));
  expect(findCutOffNodes(after, nodes)).toEqual([4]);
  expect(after.cuts).toHaveLength(4);
});

test('the first of several nodes that all were cut off reaches the others again', () => {
  const cuts = linksOf(nodes);
  const after = without(cuts, findLinksToReconnect({ cuts }, 2, nodes));
  expect(after.cuts.filter((link) => link.includes(2))).toEqual([]);
});
