/** The searches that go further than a phone can. `every/proofs.slow.test.ts` has the smaller ones, for every protocol. */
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
  const sound = paxosEntry.example();

  test('chooses one value with two proposers, also if the search leaves out packets that every node will ignore', () => {
    expect(searchForViolation(sound).kind).toBe('impossible');
    expect(searchForViolation(sound, sound.withoutIdlePackets).kind).toBe('impossible');
  });

  test('chooses one value with a crash and at most four messages in flight', () => {
    const crashing = (broken?: PaxosBrokenRule) => ({
      ...sound,
      config: paxosConfig({ broken }, [['x'], [], ['z']], { crashes: 1 }),
      within: ({ network }: World<Paxos>) => network.length <= 4,
    });
    expect(searchForViolation(crashing()).kind).toBe('impossible');
    // Forgotten promises can break Agreement with only four messages in flight, so this bound does not hide the danger.
    expect(searchForViolation(crashing('acceptorsForgetPromises')).kind).toBe('found');
  });
});

describe('Raft', () => {
  const sound = raftEntry.example();

  test('keeps its four invariants with two timer firings and at most five messages in flight', () => {
    const crowded = { ...sound, within: ({ network }: World<Raft>) => network.length <= 5 };
    expect(searchForViolation(crowded).kind).toBe('impossible');
  });

  test('keeps its four invariants in all elections without a client', () => {
    const elections = { config: raftConfig({ servers: 3 }, { fires: 2 }), invariants: raftInvariants };
    expect(searchForViolation(elections).kind).toBe('impossible');
  });

  test('reaches the same states of its servers if the search leaves out answers that change nothing', () => {
    const { config } = raftEntry.example(undefined, 3, { clients: [] });
    const statesOf = (representative: (world: World<Raft>) => World<Raft>): ReadonlySet<string> => {
      const states = new Set<string>();
      const note = ({ nodes }: World<Raft>): boolean => states.add(canonicalJson(nodes)) === null;
      search(systemOf(config), note, { limit: 50_000, representative });
      return states;
    };
    expect(statesOf(sound.withoutIdlePackets!)).toEqual(statesOf((world) => world));
  });
});

describe('Raft with Pre-Vote and CheckQuorum', () => {
  type Options = Pick<RaftOptions, 'preVote' | 'checkQuorum' | 'broken'>;
  const both = { preVote: true, checkQuorum: true };
  const bounded = (options: Options, fires: number, inFlight: number) => ({
    config: raftConfig({ servers: 3, ...options }, { fires }, ['x']),
    within: ({ network }: World<Raft>) => network.length <= inFlight,
    invariants: raftInvariants,
  });

  test.each([
    [{ preVote: true }, 2],
    [{ checkQuorum: true }, 2],
    [both, 2],
  ])(
    'with %o, three servers and a write are safe in every order of %i timer firings with at most four messages in flight',
    (options, fires) => {
      const example = bounded(options, fires, 4);
      const result = searchForViolation(example);
      expect(result.kind).toBe('impossible');
      // The bounds are wide enough for a second leader, and for harm if a rule is missing.
      const isSecondTerm = (world: World<Raft>) => findRaftLeaders(world).some(({ term }) => term === 2);
      expect(search(systemOf(example.config, example.within), isSecondTerm, { limit: 400_000 }).kind).toBe('found');
      expect(searchForViolation(bounded({ ...options, broken: 'noLogCheckOnVotes' }, fires, 4)).kind).toBe('found');
    },
  );

  // With a write, three timer firings need more than the 400,000 states at which a search gives up.
  test('with both options, elections without a client are safe in every order of three timer firings with at most three messages in flight', () => {
    const example = { ...bounded(both, 3, 3), config: raftConfig({ servers: 3, ...both }, { fires: 3 }) };
    const result = searchForViolation(example);
    expect(result.kind).toBe('impossible');
    const isSecondTerm = (world: World<Raft>) => findRaftLeaders(world).some(({ term }) => term === 2);
    expect(search(systemOf(example.config, example.within), isSecondTerm, { limit: 400_000 }).kind).toBe('found');
  });
});

test('the lock recipe of ZooKeeper has one live holder and wakes one waiting client, also with a loss and a duplicate', () => {
  const sound = zooKeeperEntry.example();
  const lossy = { ...sound, config: { ...sound.config, budget: { ...sound.config.budget, drops: 1, duplicates: 1 } } };
  expect([searchForViolation(sound).kind, searchForViolation(lossy).kind]).toEqual(['impossible', 'impossible']);
});
