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

const sound = gossipEntry.example();
const proof = searchForViolation(sound);
const broken = Object.keys(gossipEntry.brokenRules);
const eight = gossipEntry.example(undefined, 8);

/**
 * It matters only how many nodes know the rumour, and not which ones. So the search replaces them by the nodes with the
 * lowest numbers, which leaves fewer states.
 */
const byCount = ({ round, knew, told, chooser }: GossipRounds): GossipRounds => {
  const count = (set: number) => set.toString(2).replaceAll('0', '').length;
  const low = 2 ** count(knew) - 1;
  const news = 2 ** (count(knew) + count(told)) - 1;
  return { round, knew: low, told: news - low, chooser: count(knew & (2 ** chooser - 1)) };
};
const allIn = (size: number, rounds: number) =>
  search(gossipRounds(size), (state) => isEveryoneInformed(size, state), {
    limit: 100_000,
    representative: byCount,
    allow: (_, { round }) => round < rounds,
  });

describe('gossip', () => {
  it(`keeps the rumour alive in all ${proof.states} states of three nodes, two rounds and a loss`, () => {
    expect(proof.kind).toBe('impossible');
  });

  it('reaches eight nodes with seven messages in three rounds at best, and never in two rounds', () => {
    const best = allIn(8, 3);
    expect(best.kind === 'found' && best.path.length).toBe(7);
    expect(allIn(8, 2).kind).toBe('impossible');
  });

  it.each([
    [2, 1],
    [4, 2],
    [5, 3],
    [9, 4],
  ])('can double the number of informed nodes in each round, so %i nodes need %i rounds', (size, rounds) => {
    expect([allIn(size, rounds).kind, allIn(size, rounds - 1).kind]).toEqual(['found', 'impossible']);
  });

  it('leaves some node out in some runs if nodes lose interest in spreading the rumour', () => {
    const careless = gossipEntry.example('losesInterest');
    const left = Array.from({ length: 40 }, (_, seed) => runTimed({ ...careless, invariants: [] }, seed, 400)).filter(
      (world) => world && countInformedNodes(world) < 3,
    );
    expect(left.length).toBeGreaterThan(0);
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
    expectGolden(gossipEntry, [
      formatTitledTranscript(
        'Eight nodes hear a rumour',
        eight.config,
        takeTimedMoves(eight.config, 2, { link: { latency: [1, 2], loss: 0, duplication: 0 } }, 40),
      ),
      ...broken.map((rule) => formatBrokenRuleTranscript(gossipEntry, rule)),
    ]);
  });
});
