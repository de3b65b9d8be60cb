import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Puzzle } from '#content/puzzles/puzzle.ts';
import { latencyMapGame } from '#simulation/puzzles/games/latency-map-game.ts';
import {
  latencyMap,
  medianLatency,
  medianNearestReadMs,
  hasOverlappingQuorums,
  medianReadMs,
  roundTripMs,
  latencySites,
  quorumWaitMs,
  medianWriteMs,
  type ReplicaPlacement,
} from '#simulation/puzzles/games/latency-map.ts';
import { search } from '#simulation/simulator/search.ts';

const siteIndexes = latencySites.map((_, site) => site);
const sitePairs = siteIndexes.flatMap((from) => siteIndexes.map((to) => [from, to] as const));
/** The leader is in Virginia, and the followers are in California and Ireland. */
const atlanticPlacement: ReplicaPlacement = { leader: 1, followers: [0, 2], write: 3, read: 1 };

const searchForPlacement = (isMet: (placement: ReplicaPlacement) => boolean) =>
  search(latencyMap({ choosesRead: true }), (placement) => hasOverlappingQuorums(placement) && isMet(placement), {
    limit: 10_000,
  }).kind;

describe('the latency map', () => {
  it.each(['cables', 'light'] as const)(
    'has the same round-trip time in both directions, and zero within a site: %s',
    (network) => {
      for (const [from, to] of sitePairs) {
        expect(roundTripMs(network, from, to)).toBe(roundTripMs(network, to, from));
        expect(roundTripMs(network, from, to) === 0).toBe(from === to);
      }
    },
  );

  it('has no cable that is faster than light in a straight fibre', () => {
    const distinctPairs = sitePairs.filter(([from, to]) => from !== to);
    for (const [from, to] of distinctPairs) {
      expect(roundTripMs('cables', from, to)).toBeGreaterThan(roundTripMs('light', from, to));
    }
  });

  it('makes a leader wait for its k-th fastest replica, where the leader itself is the first', () => {
    const farPlacement: ReplicaPlacement = { ...atlanticPlacement, followers: [2, 3] };
    // The followers are in Ireland and Singapore, which are 74 and 223 ms from the leader.
    expect([1, 2, 3].map((replicas) => quorumWaitMs('cables', farPlacement, replicas))).toEqual([0, 74, 223]);
  });

  it('adds the quorum wait to the customers’ median latency', () => {
    expect([medianReadMs('cables', atlanticPlacement), medianWriteMs('cables', atlanticPlacement)]).toEqual([74, 148]);
    expect(medianNearestReadMs('cables', atlanticPlacement)).toBe(0);
  });

  it('gives no finite latency before the replicas are placed', () => {
    const start = latencyMap({ choosesRead: true }).init();
    expect([
      medianReadMs('cables', start),
      medianWriteMs('cables', start),
      medianNearestReadMs('cables', start),
    ]).toEqual([Infinity, Infinity, Infinity]);
  });

  it('cannot keep both reads and writes within 90 ms, even at the speed of light, but can within 93 ms', () => {
    const isWithinLimit = (limitMs: number) => (placement: ReplicaPlacement) =>
      medianReadMs('light', placement) <= limitMs && medianWriteMs('light', placement) <= limitMs;
    expect([
      searchForPlacement(isWithinLimit(90)),
      searchForPlacement(isWithinLimit(92)),
      searchForPlacement(isWithinLimit(93)),
    ]).toEqual(['impossible', 'impossible', 'found']);
  });

  it('shows all distances on the board from the start, because every choice depends on them', () => {
    const { board, system } = latencyMapGame.game();
    expect(board(system.init()).distances?.rows[1]).toEqual([74, 0, 74, 223, 165]);
  });

  it('shows each customer’s latency and the median as soon as there is a leader', () => {
    const { board, system } = latencyMapGame.game();
    expect(board(system.init()).distances?.waits).toEqual([]);
    // `median` is the index of the site that has the median latency.
    expect(board({ ...atlanticPlacement, read: null }).distances?.waits).toEqual([
      { name: 'reads', times: [74, 0, 74, 223, 165], median: 0, isLowerBound: true },
      { name: 'writes', times: [148, 74, 148, 297, 239], median: 0, isLowerBound: false },
    ]);
  });

  it('breaks the 93 ms down into 54 ms for the median customer and 39 ms for the nearest replica', () => {
    const placement: ReplicaPlacement = { ...atlanticPlacement, write: 2 };
    expect([medianReadMs('light', placement), quorumWaitMs('light', placement, 2)]).toEqual([54, 39]);
  });

  it('describes each choice in a sentence', () => {
    const { describeMove, system } = latencyMapGame.game();
    const [, secondMove] = system.moves(system.init());
    expect(secondMove && describeMove(system.init(), secondMove)).toBe('Put the leader in Virginia');
    expect(describeMove(atlanticPlacement, { kind: 'place', site: 4 })).toBe(
      'Put a replica in Tokyo, 165 ms from the leader',
    );
    expect(describeMove(atlanticPlacement, { kind: 'read', replicas: 2 })).toBe(
      'Reads wait for 2 replicas, which takes 74 ms',
    );
    expect(describeMove(atlanticPlacement, { kind: 'write', replicas: 1 })).toBe(
      'Writes wait for no replica except the leader',
    );
  });
});

it('the puzzle “Where to lead from” says why R and W have to overlap, and states the distances that no table shows', () => {
  const puzzleUrl = new URL('../../../../content/distributed-systems/puzzles/where-to-lead.json', import.meta.url);
  const { intro, rounds, repair } = JSON.parse(readFileSync(puzzleUrl, 'utf8')) as Puzzle;
  for (const { rules, change = intro, ask } of rounds.slice(0, 2)) {
    expect(rules).toContain('could take over without it noticing');
    expect(change).toMatch(/Up-to-date reads .*R\s\+\sW\s>\s3/);
    expect(ask).toContain('up-to-date reads');
  }
  const fromVirginia = latencySites.map((_, site) => roundTripMs('cables', latencySites.indexOf('Virginia'), site));
  const fromCalifornia = latencySites.map((_, site) => roundTripMs('cables', latencySites.indexOf('California'), site));
  expect(repair?.problem).toContain(`${fromVirginia[latencySites.indexOf('Tokyo')]} ms from Tokyo`);
  expect(repair?.problem).toContain(
    `${medianLatency(fromVirginia)} ms from Virginia and ${medianLatency(fromCalifornia)} ms from California`,
  );
});
