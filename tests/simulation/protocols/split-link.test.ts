import { describe, expect, it } from 'vitest';
import { findLinearizabilityViolation } from '#simulation/protocols/kit/families/register-history.ts';
import { isPartitioned, splitLinkEntry } from '#simulation/protocols/split-link/entry.ts';
import { splitLink, type SplitLink } from '#simulation/protocols/split-link/protocol.ts';
import { search } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import { noFaults, type RunConfig, type World } from '#simulation/simulator/world.ts';
import { expectSummaries } from '../../support/node-summaries.ts';
import {
  SETTLING_SEED_COUNT,
  formatBrokenRuleTranscript,
  expectGolden,
  runTimed,
  searchForViolation,
  formatTitledTranscript,
  takeTimedMoves,
  findUnsettledSeeds,
} from '../../support/protocol-runs.ts';

/** Restricts a search to runs in which every request and response happens while the link is cut. */
const isPartitionedOrUnstarted = (world: World<SplitLink>): boolean =>
  world.history.length === 0 || isPartitioned(world);

/** Whether every request has had a response, and none was rejected. */
const isAvailable = ({ history, waiting }: World<SplitLink>): boolean =>
  waiting.every((operation) => operation === null) &&
  history.every((event) => event.kind === 'invoked' || event.response.kind !== 'refused');

const example = splitLinkEntry.example();
const availableExample = splitLinkEntry.example('answersAlone');
const proof = searchForViolation(example);

/** While the link is cut, a replica in this configuration may either answer on its own or refuse. */
const eitherWayConfig: RunConfig<SplitLink> = {
  protocol: splitLink({ alone: 'either' }),
  size: 4,
  budget: { ...noFaults, cuts: 1 },
  requests: [[], [], [{ kind: 'write', value: 'x' }], [{ kind: 'read' }]],
  comparesHistory: true,
};
/** Whether the write was acknowledged before the read began, and the read has finished too. */
const isWriteThenRead = ({ history }: World<SplitLink>): boolean =>
  history.length === 4 && history.at(0)?.node === 2 && history.at(1)?.kind === 'returned' && history.at(2)?.node === 3;
const isLinearizable = (world: World<SplitLink>) => findLinearizabilityViolation(world) === null;
const searchWhileSplit = (goal: (world: World<SplitLink>) => boolean) =>
  search(
    systemOf(eitherWayConfig, isPartitionedOrUnstarted),
    (world) => isPartitionedOrUnstarted(world) && isWriteThenRead(world) && goal(world),
    {
      limit: 100_000,
    },
  );

describe('a split link', () => {
  it(`keeps replicas that refuse linearizable in all ${proof.states} states of two writes, two reads and a loss`, () => {
    expect(proof.kind).toBe('impossible');
  });

  const availableAndLinearizable = searchWhileSplit((world) => isAvailable(world) && isLinearizable(world));
  it(`never lets replicas answer on both sides and stay linearizable, whatever they choose (${availableAndLinearizable.states} states)`, () => {
    expect(availableAndLinearizable.kind).toBe('impossible');
  });

  it('lets replicas either answer on both sides or stay linearizable', () => {
    expect(searchWhileSplit(isAvailable).kind).toBe('found');
    expect(searchWhileSplit((world) => !isAvailable(world) && isLinearizable(world)).kind).toBe('found');
  });

  it('lets replicas do both while the link is not cut', () => {
    const uncutConfig = { ...eitherWayConfig, budget: noFaults };
    const goal = (world: World<SplitLink>) => isWriteThenRead(world) && isAvailable(world) && isLinearizable(world);
    expect(search(systemOf(uncutConfig), goal, { limit: 100_000 }).kind).toBe('found');
  });

  it('leaves no client waiting after 300 units of time, and replicas that answered on their own agree again by then', () => {
    expect(findUnsettledSeeds(example, 300)).toEqual([]);
    for (let seed = 0; seed < SETTLING_SEED_COUNT; seed++) {
      const world = runTimed({ ...availableExample, invariants: [] }, seed, 300);
      expect(world).toSatisfy(isAvailable);
      expect(world?.nodes[0]?.durable).toEqual(world?.nodes[1]?.durable);
    }
  });

  it('shows each replica’s value and version, and what B is asking A for', () => {
    const config = { ...availableExample.config, budget: { ...noFaults, cuts: 1 } };
    expectSummaries(config, [
      ['Cut the link between A and B'],
      ['Client of A asks: write x'],
      ['Deliver Ask(write x) from Client of A to A', 'A: in charge; holds x (on disk); version 1 by A (on disk)'],
      ['Client of B asks: read'],
      ['Deliver Ask(read) from Client of B to B', 'B: holds nothing (on disk); asks A to read'],
      ['B’s timer to answer alone fires', 'B: holds nothing (on disk)'],
    ]);
  });

  it('matches the recorded transcript', () => {
    // The timed run uses seed 1, and shows up to 24 moves.
    expectGolden(splitLinkEntry, [
      formatTitledTranscript(
        'The link is cut, and B refuses',
        example.config,
        takeTimedMoves(example.config, 1, example.timed, 24),
      ),
      formatBrokenRuleTranscript(splitLinkEntry, 'answersAlone'),
    ]);
  });
});
