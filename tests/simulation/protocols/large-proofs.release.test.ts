/** Searches that are too large for a phone. `every/rules.proof.test.ts` has the smaller ones, for every protocol. */
import { describe, expect, test } from 'vitest';
import { paxosConfig, paxosEntry } from '#simulation/protocols/paxos/entry.ts';
import type { Paxos } from '#simulation/protocols/paxos/messages.ts';
import type { PaxosBrokenRule } from '#simulation/protocols/paxos/protocol.ts';
import { findRaftLeaders, raftConfig, raftEntry } from '#simulation/protocols/raft/entry.ts';
import { raftInvariants } from '#simulation/protocols/raft/invariants.ts';
import type { Raft } from '#simulation/protocols/raft/messages.ts';
import type { RaftOptions } from '#simulation/protocols/raft/server.ts';
import { zooKeeperEntry } from '#simulation/protocols/zookeeper/entry.ts';
import { canonicalJson } from '#simulation/simulator/digest.ts';
import { search } from '#simulation/simulator/search.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import type { World } from '#simulation/simulator/world.ts';
import { searchForViolation } from '#tests/support/protocol-runs.ts';

describe('Paxos', () => {
  const defaultExample = paxosEntry.example();

  test('chooses one value with two proposers, whether or not the search omits packets that every node will ignore', () => {
    expect(searchForViolation(defaultExample).kind).toBe('impossible');
    expect(searchForViolation(defaultExample, defaultExample.withoutIdlePackets).kind).toBe('impossible');
  });

  test('chooses one value with a crash and at most four messages in flight', () => {
    const buildCrashExample = (broken?: PaxosBrokenRule) => ({
      ...defaultExample,
      config: paxosConfig({ broken }, [['x'], [], ['z']], { crashes: 1 }),
      within: ({ network }: World<Paxos>) => network.length <= 4,
    });
    expect(searchForViolation(buildCrashExample()).kind).toBe('impossible');
    // Forgotten promises can break Agreement with only four messages in flight, so this bound does not hide the danger.
    expect(searchForViolation(buildCrashExample('acceptorsForgetPromises')).kind).toBe('found');
  });
});

describe('Raft', () => {
  const defaultExample = raftEntry.example();

  test('keeps its four invariants with two timer firings and at most five messages in flight', () => {
    const fiveMessageExample = { ...defaultExample, within: ({ network }: World<Raft>) => network.length <= 5 };
    expect(searchForViolation(fiveMessageExample).kind).toBe('impossible');
  });

  test('keeps its four invariants in all elections without a client', () => {
    const electionExample = { config: raftConfig({ servers: 3 }, { fires: 2 }), invariants: raftInvariants };
    expect(searchForViolation(electionExample).kind).toBe('impossible');
  });

  test('reaches the same server states if the search omits responses that change nothing', () => {
    const { config } = raftEntry.example(undefined, 3, { clients: [] });
    const collectNodeStates = (representative: (world: World<Raft>) => World<Raft>): ReadonlySet<string> => {
      const states = new Set<string>();
      // Used as the search's goal. It always returns false, so the search visits every state.
      const recordState = ({ nodes }: World<Raft>): boolean => states.add(canonicalJson(nodes)) === null;
      search(systemOf(config), recordState, { limit: 50_000, representative });
      return states;
    };
    expect(collectNodeStates(defaultExample.withoutIdlePackets!)).toEqual(collectNodeStates((world) => world));
  });
});

describe('Raft with Pre-Vote and CheckQuorum', () => {
  type Options = Pick<RaftOptions, 'preVote' | 'checkQuorum' | 'broken'>;
  const bothOptions = { preVote: true, checkQuorum: true };
  const buildBoundedExample = (options: Options, fires: number, maxInFlight: number) => ({
    config: raftConfig({ servers: 3, ...options }, { fires }, ['x']),
    within: ({ network }: World<Raft>) => network.length <= maxInFlight,
    invariants: raftInvariants,
  });

  test.each([
    [{ preVote: true }, 2],
    [{ checkQuorum: true }, 2],
    [bothOptions, 2],
  ])(
    'with %o, three servers and a write are safe in every order of %i timer firings with at most four messages in flight',
    (options, fires) => {
      const example = buildBoundedExample(options, fires, 4);
      const result = searchForViolation(example);
      expect(result.kind).toBe('impossible');
      // The bounds are wide enough for a second leader to be elected, and for a broken rule to cause a violation.
      const isSecondTerm = (world: World<Raft>) => findRaftLeaders(world).some(({ term }) => term === 2);
      expect(search(systemOf(example.config, example.within), isSecondTerm, { limit: 400_000 }).kind).toBe('found');
      expect(searchForViolation(buildBoundedExample({ ...options, broken: 'noLogCheckOnVotes' }, fires, 4)).kind).toBe(
        'found',
      );
    },
  );

  // With a write, three timer firings would exceed the search's limit of 400,000 states.
  test('with both options, elections without a client are safe in every order of three timer firings with at most three messages in flight', () => {
    const example = {
      ...buildBoundedExample(bothOptions, 3, 3),
      config: raftConfig({ servers: 3, ...bothOptions }, { fires: 3 }),
    };
    const result = searchForViolation(example);
    expect(result.kind).toBe('impossible');
    const isSecondTerm = (world: World<Raft>) => findRaftLeaders(world).some(({ term }) => term === 2);
    expect(search(systemOf(example.config, example.within), isSecondTerm, { limit: 400_000 }).kind).toBe('found');
  });
});

test('ZooKeeper’s lock recipe has one live holder and wakes one waiting client, even with a loss and a duplicate', () => {
  const defaultExample = zooKeeperEntry.example();
  const lossyExample = {
    ...defaultExample,
    config: { ...defaultExample.config, budget: { ...defaultExample.config.budget, drops: 1, duplicates: 1 } },
  };
  expect([searchForViolation(defaultExample).kind, searchForViolation(lossyExample).kind]).toEqual([
    'impossible',
    'impossible',
  ]);
});
