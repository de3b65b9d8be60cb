/** Raft's guarantees (Ongaro & Ousterhout 2014, figure 3), as far as a single world can show them. */
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { World } from '#simulation/simulator/world.ts';
import type { RaftLogEntry, Raft, ServerMemory } from './messages.ts';

/** What an invariant needs to know about a server. */
interface ServerView {
  readonly self: number;
  readonly currentTerm: number;
  readonly log: readonly RaftLogEntry[];
  /** `null` while the server is down. */
  readonly memory: ServerMemory | null;
}

/** Calls `compare` for each pair of servers, and returns its first result that is not `null`. */
function findInPairs(
  { nodes }: World<Raft>,
  compare: (one: ServerView, other: ServerView) => string | null,
): string | null {
  const servers: ServerView[] = [];
  for (let self = 0; self < nodes.length; self++) {
    const node = nodes[self];
    if (!node || node.volatile?.role === 'client') continue;
    servers.push({ self, currentTerm: node.durable.currentTerm, log: node.durable.log, memory: node.volatile });
  }
  for (const one of servers) {
    for (const other of servers) {
      const found = one === other ? null : compare(one, other);
      if (found !== null) return found;
    }
  }
  return null;
}

const name = ({ self }: ServerView): string => nodeLetter(self);
const isLeader = ({ memory }: ServerView): boolean => memory?.role === 'leader';
const commitIndexOf = ({ memory }: ServerView): number => memory?.commitIndex ?? 0;

/** Compares entries by term and operation, because two different entries may hold the same value. */
const isSame = (one: RaftLogEntry | undefined, other: RaftLogEntry | undefined): boolean =>
  one?.term === other?.term && one?.operation === other?.operation;

const electionSafety: Invariant<World<Raft>> = {
  name: 'Election Safety',
  violation: (world) =>
    findInPairs(world, (one, other) =>
      isLeader(one) && isLeader(other) && one.currentTerm === other.currentTerm
        ? `${name(one)} and ${name(other)} lead term ${one.currentTerm}`
        : null,
    ),
};

const logMatching: Invariant<World<Raft>> = {
  name: 'Log Matching',
  violation: (world) =>
    findInPairs(world, (one, other) => {
      let agrees = true;
      for (let index = 0; index < one.log.length && index < other.log.length; index++) {
        const own = one.log[index];
        agrees &&= isSame(own, other.log[index]);
        if (!agrees && own?.term === other.log[index]?.term) {
          return `${name(one)} and ${name(other)} differ before or at index ${index + 1}, where the terms are the same`;
        }
      }
      return null;
    }),
};

/**
 * If a leader's term is at least as high as another server's, the leader's log has every entry that this server knows
 * to be committed.
 */
const leaderCompleteness: Invariant<World<Raft>> = {
  name: 'Leader Completeness',
  violation: (world) =>
    findInPairs(world, (leader, other) => {
      if (!isLeader(leader) || leader.currentTerm < other.currentTerm) return null;
      for (let index = 0; index < commitIndexOf(other); index++) {
        if (!isSame(leader.log[index], other.log[index])) {
          return `${name(leader)} leads term ${leader.currentTerm} without entry ${index + 1}, which ${name(other)} has committed`;
        }
      }
      return null;
    }),
};

const stateMachineSafety: Invariant<World<Raft>> = {
  name: 'State Machine Safety',
  violation: (world) =>
    findInPairs(world, (one, other) => {
      const both = Math.min(commitIndexOf(one), commitIndexOf(other));
      for (let index = 0; index < both; index++) {
        if (!isSame(one.log[index], other.log[index])) {
          return `${name(one)} and ${name(other)} have committed different entries at index ${index + 1}`;
        }
      }
      return null;
    }),
};

/** The guarantees about committed entries: they are never lost, and all servers agree on them. */
export const committedEntryInvariants: readonly Invariant<World<Raft>>[] = [leaderCompleteness, stateMachineSafety];

export const raftInvariants: readonly Invariant<World<Raft>>[] = [
  electionSafety,
  logMatching,
  ...committedEntryInvariants,
];
