import { describe, expect, it } from 'vitest';
import { findChosenValues, highestBallot, paxosEntry, paxosConfig } from '#simulation/protocols/paxos/entry.ts';
import { paxos } from '#simulation/protocols/paxos/protocol.ts';
import { search } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import { createIsolatedNode } from '#tests/study/drills/isolated-node.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  SETTLING_SEED_COUNT,
  formatBrokenRuleTranscript,
  expectGolden,
  runTimed,
  formatTitledTranscript,
  takeTimedMoves,
  findUnsettledSeeds,
  requireCounterexample,
} from '../../support/protocol-runs.ts';

const example = paxosEntry.example();
/** The requests of each node: A proposes x, B proposes nothing, and C proposes z. */
const duellingRequests = [['x'], [], ['z']];
const brokenRules = Object.keys(paxosEntry.brokenRules);
/**
 * For each broken rule, the shortest run that chooses two values. Each search takes a second, so it's only done once.
 */
const counterexamples = new Map(brokenRules.map((rule) => [rule, requireCounterexample(paxosEntry.example(rule))]));
/**
 * Finds a run in which C and A take turns with ballots 3, 4, 6 and 7, and none succeeds. The limit of four messages in
 * flight keeps the search short.
 */
const duelSearch = search(
  systemOf(paxosConfig({}, duellingRequests, { fires: 2 }), ({ network }) => network.length <= 4),
  (world) => highestBallot(world) >= 7 && findChosenValues(world).length === 0,
  { limit: 400_000 },
);

describe('Paxos', () => {
  it('still counts a value as chosen after its acceptors have accepted another one', () => {
    const { config } = paxosEntry.example('proposersIgnorePromisedValues');
    const system = systemOf({ ...config, budget: { ...config.budget, crashes: 1 } });
    const result = search(
      system,
      (world) =>
        findChosenValues(world).length > 1 &&
        world.nodes.every(({ volatile, durable }) => volatile?.chosen !== 'x' && durable.accepted?.value !== 'x'),
      { limit: 100_000 },
    );
    expect(result.kind).toBe('found');
  });

  it('needs only one ballot if a leader makes all proposals', () => {
    const leaderConfig = paxosConfig({ leader: 0 }, duellingRequests, { fires: 1 });
    expect(search(systemOf(leaderConfig), (world) => highestBallot(world) > 1, { limit: 50_000 }).kind).toBe(
      'impossible',
    );
  });

  it('has told both clients the same value by 800 ms, which is 640 ms after the last fault', () => {
    expect(findUnsettledSeeds(example, 800)).toEqual([]);
    for (let seed = 0; seed < SETTLING_SEED_COUNT; seed++) {
      const world = runTimed(example, seed, 800);
      expect(world && findChosenValues(world).length, `seed ${seed}`).toBe(1);
    }
  });

  it('shows each acceptor’s promises, and which acceptors have responded to a proposer', () => {
    expectSummaries(paxosConfig({}, duellingRequests, { crashes: 1 }), [
      ['A asks: propose x', 'A: promised ballot 1 (on disk); promised by A; wants x (on disk)'],
      ['Deliver Prepare(1) from A to B', 'B: promised ballot 1 (on disk)'],
      [
        'Deliver Promise(1) from B to A',
        'A: promised ballot 1 (on disk); accepted x at ballot 1 (on disk); ballot 1 accepted by A',
      ],
      ['C asks: propose z', 'C: promised ballot 3 (on disk); promised by C; wants z (on disk)'],
      ['Deliver Prepare(3) from C to B', 'B: promised ballot 3 (on disk)'],
      ['Deliver Accept(1, x) from A to B', 'B: promised ballot 3 (on disk)'],
      ['Crash A', 'A: promised ballot 1 (on disk); accepted x at ballot 1 (on disk); wants x (on disk)'],
    ]);
  });

  it('matches the recorded transcript', () => {
    const losslessSchedule = {
      ...example.timed,
      link: { latency: [5, 15], loss: 0, duplication: 0 },
      faults: [],
    } as const;
    // The timed run uses seed 1, and shows up to 40 moves.
    expectGolden(paxosEntry, [
      formatTitledTranscript(
        'Two proposers, and one value',
        example.config,
        takeTimedMoves(example.config, 1, losslessSchedule, 40),
      ),
      ...(duelSearch.kind === 'found'
        ? [
            formatTitledTranscript(
              'A duel: four ballots, and nothing chosen',
              example.config,
              duelSearch.path.map((move) => ({ move })),
            ),
          ]
        : []),
      ...brokenRules.map((rule) => formatBrokenRuleTranscript(paxosEntry, rule, counterexamples.get(rule))),
    ]);
  });
});

it('an acceptor that has accepted a ballot rejects lower ones, even if it never saw the Prepare', () => {
  // The acceptor is node 0 of three. The second argument of `receive` is the sender.
  const acceptor = createIsolatedNode(paxos(), 0, 3);
  expect(acceptor.receive({ kind: 'Accept', ballot: 5, value: 'new' }, 1)).toEqual([{ kind: 'Accepted', ballot: 5 }]);
  expect(acceptor.receive({ kind: 'Accept', ballot: 3, value: 'old' }, 2)).toEqual([
    { kind: 'Reject', ballot: 3, promised: 5 },
  ]);
});
