import { describe, expect, it } from 'vitest';
import { gossipEntry, countInformedNodes } from '#simulation/protocols/gossip/entry.ts';
import { isEveryoneInformed, gossipRounds, type GossipRounds } from '#simulation/protocols/gossip/rounds.ts';
import { search } from '#simulation/simulator/search.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  formatBrokenRuleTranscript,
  expectGolden,
  runTimed,
  searchForViolation,
  formatTitledTranscript,
  takeTimedMoves,
} from '../../support/protocol-runs.ts';

const example = gossipEntry.example();
const proof = searchForViolation(example);
const brokenRules = Object.keys(gossipEntry.brokenRules);
const eightNodes = gossipEntry.example(undefined, 8);

/**
 * Only the number of nodes that know the rumour matters, not which ones they are. So this renumbers the informed nodes
 * to have the lowest IDs, which leaves the search with fewer states. `knew` and `told` are bitmasks of nodes.
 */
const normaliseByCount = ({ round, knew, told, chooser }: GossipRounds): GossipRounds => {
  const countBits = (bitmask: number) => bitmask.toString(2).replaceAll('0', '').length;
  const knewMask = 2 ** countBits(knew) - 1;
  const informedMask = 2 ** (countBits(knew) + countBits(told)) - 1;
  return { round, knew: knewMask, told: informedMask - knewMask, chooser: countBits(knew & (2 ** chooser - 1)) };
};
const searchForFullSpread = (size: number, rounds: number) =>
  search(gossipRounds(size), (state) => isEveryoneInformed(size, state), {
    limit: 100_000,
    representative: normaliseByCount,
    allow: (_, { round }) => round < rounds,
  });

describe('gossip', () => {
  it(`keeps the rumour alive in all ${proof.states} states of three nodes, two rounds and a loss`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it('reaches eight nodes with seven messages in three rounds at best, and never in two rounds', () => {
    const result = searchForFullSpread(8, 3);
    expect(result.kind === 'found' && result.path.length).toBe(7);
    expect(searchForFullSpread(8, 2).kind).toBe('impossible');
  });

  it.each([
    [2, 1],
    [4, 2],
    [5, 3],
    [9, 4],
  ])('can double the number of informed nodes in each round, so %i nodes need %i rounds', (size, rounds) => {
    expect([searchForFullSpread(size, rounds).kind, searchForFullSpread(size, rounds - 1).kind]).toEqual([
      'found',
      'impossible',
    ]);
  });

  it('sometimes misses a node if nodes lose interest in spreading the rumour', () => {
    const brokenExample = gossipEntry.example('losesInterest');
    const incompleteWorlds = Array.from({ length: 40 }, (_, seed) =>
      runTimed({ ...brokenExample, invariants: [] }, seed, 400),
    ).filter((world) => world && countInformedNodes(world) < 3);
    expect(incompleteWorlds.length).toBeGreaterThan(0);
  });

  it('shows who has heard the rumour, and who no longer spreads it', () => {
    expectSummaries(gossipEntry.example('losesInterest').config, [
      ['A’s timer to tell B fires', 'B: the rumour not heard (on disk)'],
      ['Deliver the rumour from A to B', 'B: the rumour heard (on disk); spreads it yes; rounds of telling 0'],
      ['B’s round timer fires'],
      ['B’s timer to tell A fires', 'B: the rumour heard (on disk); spreads it yes; rounds of telling 1'],
      ['Deliver the rumour from B to A'],
      ['Deliver I know it from A to B', 'B: the rumour heard (on disk); spreads it no longer; rounds of telling 1'],
    ]);
  });

  it('matches the recorded transcript', () => {
    // The timed run uses seed 2, and shows up to 40 moves.
    expectGolden(gossipEntry, [
      formatTitledTranscript(
        'Eight nodes hear a rumour',
        eightNodes.config,
        takeTimedMoves(eightNodes.config, 2, { link: { latency: [1, 2], loss: 0, duplication: 0 } }, 40),
      ),
      ...brokenRules.map((rule) => formatBrokenRuleTranscript(gossipEntry, rule)),
    ]);
  });
});
