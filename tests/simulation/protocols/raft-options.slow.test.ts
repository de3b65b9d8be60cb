/** Pre-Vote and CheckQuorum cure what they are meant to cure. `large-proofs.release.test.ts` shows that they keep Raft safe. */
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
const both = { preVote: true, checkQuorum: true };

const seeds = Array.from({ length: 40 }, (_, seed) => seed);
const writes = Array.from({ length: 40 }, (_, index) => `v${index}`);

/** Three servers that have elected a leader, with a client that keeps writing. The invariants are checked throughout. */
function cluster(options: Options, seed: number, values: readonly string[] = writes) {
  const config = raftConfig({ servers: 3, ...options }, unlimitedFaults, values);
  const run = startTimedRun(config, seed, { link: { latency: [5, 15], loss: 0, duplication: 0 }, thinkTime: [20, 60] });
  let world!: World<Raft>;
  const until = (time: number) => {
    for (let next = run.next(time); next; next = run.next(time)) {
      world = next.world;
      expect(findInvariantViolation({ invariants: raftInvariants }, world)).toBeNull();
    }
    return world;
  };
  const [leader] = findRaftLeaders(until(1500));
  const [middle, far] = [0, 1, 2].filter((node) => node !== leader!.node) as [number, number];
  const links = (kind: 'cut' | 'heal', node: number, ...others: number[]) => {
    for (const other of others) run.make({ kind, between: [Math.min(node, other), Math.max(node, other)] });
  };
  const stillLeads = (time: number) =>
    findRaftLeaders(until(time)).some(({ node, term }) => node === leader!.node && term === leader!.term);
  return { leader: leader!.node, middle, far, until, links, stillLeads };
}

function survivesReturn(options: Options, seed: number, values?: readonly string[]): boolean {
  const { leader, middle, far, until, links, stillLeads } = cluster(options, seed, values);
  links('cut', far, leader, middle);
  until(3000);
  links('heal', far, leader, middle);
  return stillLeads(4000);
}

test('a follower that returns always deposes the leader, and with Pre-Vote it never does', () => {
  expect(seeds.filter((seed) => survivesReturn({}, seed))).toEqual([]);
  expect(seeds.filter((seed) => survivesReturn({ preVote: true }, seed))).toEqual(seeds);
});

test('if nobody writes, the log of the follower is good enough to win, so it takes both options', () => {
  expect(seeds.filter((seed) => survivesReturn({ preVote: true }, seed, [])).length).toBeLessThan(seeds.length);
  expect(seeds.filter((seed) => survivesReturn(both, seed, []))).toEqual(seeds);
});

/** Whether the leader still leads while its link to one follower is cut, and after the repair. */
function halfCut(options: Options, seed: number): readonly boolean[] {
  const { leader, far, links, stillLeads } = cluster(options, seed);
  links('cut', far, leader);
  const during = stillLeads(3000);
  links('heal', far, leader);
  return [during, stillLeads(4000)];
}

test.each([
  ['falls at once', {}, [false, false]],
  ['falls only with the repair, as in the recording of etcd 3.4', { checkQuorum: true }, [true, false]],
  ['stays', both, [true, true]],
])('a leader that loses its link to one follower %s: %o', (_, options, expected) => {
  for (const seed of seeds) expect(halfCut(options, seed)).toEqual(expected);
});

test('a leader that is cut off steps down within two timeouts, but only with CheckQuorum', () => {
  for (const checkQuorum of [false, true]) {
    for (const seed of seeds) {
      const { leader, middle, far, links, stillLeads } = cluster({ checkQuorum }, seed);
      links('cut', leader, middle, far);
      expect(stillLeads(1500 + 2 * 150)).toBe(!checkQuorum);
    }
  }
});
