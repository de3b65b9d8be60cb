/**
 * Pre-Vote and CheckQuorum fix the problems that they're designed for. `large-proofs.release.test.ts` shows that they
 * keep Raft safe.
 */
import { expect, test } from 'vitest';
import { findRaftLeaders, raftConfig } from '#simulation/protocols/raft/entry.ts';
import { raftInvariants } from '#simulation/protocols/raft/invariants.ts';
import type { Raft } from '#simulation/protocols/raft/messages.ts';
import type { RaftOptions } from '#simulation/protocols/raft/server.ts';
import { unlimitedFaults } from '#simulation/simulator/scripted-faults.ts';
import { startTimedRun } from '#simulation/simulator/schedule.ts';
import type { World } from '#simulation/simulator/world.ts';
import { findInvariantViolation } from '../../support/protocol-runs.ts';

type Options = Pick<RaftOptions, 'preVote' | 'checkQuorum'>;
const bothOptions = { preVote: true, checkQuorum: true };

const seeds = Array.from({ length: 40 }, (_, seed) => seed);
const writes = Array.from({ length: 40 }, (_, index) => `v${index}`);

/**
 * Starts three servers and runs them until they've elected a leader, with a client that keeps writing. The invariants
 * are checked after every move.
 *
 * `cutFollower` is the follower that tests cut off, and `otherFollower` is the other one. `advanceTo` advances the run
 * to a time, and `changeLinks` cuts or heals a node's links to the given peers.
 */
function startCluster(options: Options, seed: number, values: readonly string[] = writes) {
  const config = raftConfig({ servers: 3, ...options }, unlimitedFaults, values);
  const run = startTimedRun(config, seed, { link: { latency: [5, 15], loss: 0, duplication: 0 }, thinkTime: [20, 60] });
  let world!: World<Raft>;
  const advanceTo = (time: number) => {
    for (let timedMove = run.next(time); timedMove; timedMove = run.next(time)) {
      world = timedMove.world;
      expect(findInvariantViolation({ invariants: raftInvariants }, world)).toBeNull();
    }
    return world;
  };
  const [leader] = findRaftLeaders(advanceTo(1500));
  const [otherFollower, cutFollower] = [0, 1, 2].filter((node) => node !== leader!.node) as [number, number];
  const changeLinks = (kind: 'cut' | 'heal', node: number, ...peers: number[]) => {
    for (const peer of peers) run.injectMove({ kind, between: [Math.min(node, peer), Math.max(node, peer)] });
  };
  /** Advances the run to `time`, and returns whether the first leader still leads in the same term. */
  const stillLeads = (time: number) =>
    findRaftLeaders(advanceTo(time)).some(({ node, term }) => node === leader!.node && term === leader!.term);
  return { leader: leader!.node, otherFollower, cutFollower, advanceTo, changeLinks, stillLeads };
}

/**
 * Cuts a follower off from 1,500 to 3,000 ms, and returns whether the leader still leads in the same term at 4,000 ms.
 */
function survivesFollowerReturn(options: Options, seed: number, values?: readonly string[]): boolean {
  const { leader, otherFollower, cutFollower, advanceTo, changeLinks, stillLeads } = startCluster(
    options,
    seed,
    values,
  );
  changeLinks('cut', cutFollower, leader, otherFollower);
  advanceTo(3000);
  changeLinks('heal', cutFollower, leader, otherFollower);
  return stillLeads(4000);
}

test('a follower that returns always deposes the leader, and with Pre-Vote it never does', () => {
  expect(seeds.filter((seed) => survivesFollowerReturn({}, seed))).toEqual([]);
  expect(seeds.filter((seed) => survivesFollowerReturn({ preVote: true }, seed))).toEqual(seeds);
});

test('without writes, the returning follower’s log is recent enough to win, so the leader needs both options', () => {
  expect(seeds.filter((seed) => survivesFollowerReturn({ preVote: true }, seed, [])).length).toBeLessThan(seeds.length);
  expect(seeds.filter((seed) => survivesFollowerReturn(bothOptions, seed, []))).toEqual(seeds);
});

/** Returns whether the leader still leads while its link to one follower is cut, and after that link has healed. */
function trackLeaderThroughCut(options: Options, seed: number): readonly boolean[] {
  const { leader, cutFollower, changeLinks, stillLeads } = startCluster(options, seed);
  changeLinks('cut', cutFollower, leader);
  const leadsDuringCut = stillLeads(3000);
  changeLinks('heal', cutFollower, leader);
  return [leadsDuringCut, stillLeads(4000)];
}

test.each([
  ['falls at once', {}, [false, false]],
  ['falls only with the repair, as in the recording of etcd 3.4', { checkQuorum: true }, [true, false]],
  ['stays', bothOptions, [true, true]],
])('a leader that loses its link to one follower %s: %o', (_, options, expected) => {
  for (const seed of seeds) expect(trackLeaderThroughCut(options, seed)).toEqual(expected);
});

test('a leader that is cut off steps down within two timeouts, but only with CheckQuorum', () => {
  for (const checkQuorum of [false, true]) {
    for (const seed of seeds) {
      const { leader, otherFollower, cutFollower, changeLinks, stillLeads } = startCluster({ checkQuorum }, seed);
      changeLinks('cut', leader, otherFollower, cutFollower);
      // The leader is cut off at 1,500 ms, so this allows two timeouts of 150 ms.
      expect(stillLeads(1500 + 2 * 150)).toBe(!checkQuorum);
    }
  }
});
