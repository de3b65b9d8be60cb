/** Raft's safety properties (Ongaro & Ousterhout 2014, figure 3), as far as they can be checked in a single world. */
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { World } from '#simulation/simulator/world.ts';
import type { RaftLogEntry, Raft, ServerMemory } from './messages.ts';

/** The parts of a server's state that the invariants check. */
interface ServerView {
  readonly self: number;
  readonly currentTerm: number;
  readonly log: readonly RaftLogEntry[];
  /** `null` while the server is down. */
  readonly memory: ServerMemory | null;
}

/** Calls `checkPair` on every pair of servers, in both orders, and returns the first violation that it reports. */
function findPairViolation(
  { nodes }: World<Raft>,
  checkPair: (a: ServerView, b: ServerView) => string | null,
): string | null {
  const servers: ServerView[] = [];
  for (let self = 0; self < nodes.length; self++) {
    const node = nodes[self];
    if (!node || node.volatile?.role === 'client') continue;
    servers.push({ self, currentTerm: node.durable.currentTerm, log: node.durable.log, memory: node.volatile });
  }
  for (const a of servers) {
    for (const b of servers) {
      const violation = a === b ? null : checkPair(a, b);
      if (violation !== null) return violation;
    }
  }
  return null;
}

const getName = ({ self }: ServerView): string => nodeLetter(self);
const isLeader = ({ memory }: ServerView): boolean => memory?.role === 'leader';
const getCommitIndex = ({ memory }: ServerView): number => memory?.commitIndex ?? 0;

/** Compares entries by term and operation, because two different entries may hold the same value. */
const isSameEntry = (a: RaftLogEntry | undefined, b: RaftLogEntry | undefined): boolean =>
  a?.term === b?.term && a?.operation === b?.operation;

/** At most one server leads each term. */
const electionSafety: Invariant<World<Raft>> = {
  name: 'Election Safety',
  violation: (world) =>
    findPairViolation(world, (a, b) =>
      isLeader(a) && isLeader(b) && a.currentTerm === b.currentTerm
        ? `${getName(a)} and ${getName(b)} lead term ${a.currentTerm}`
        : null,
    ),
};

/** If two logs have an entry with the same index and term, they're identical up to and including that entry. */
const logMatching: Invariant<World<Raft>> = {
  name: 'Log Matching',
  violation: (world) =>
    findPairViolation(world, (a, b) => {
      let isSamePrefix = true;
      for (let index = 0; index < a.log.length && index < b.log.length; index++) {
        const entry = a.log[index];
        isSamePrefix &&= isSameEntry(entry, b.log[index]);
        if (!isSamePrefix && entry?.term === b.log[index]?.term) {
          return `${getName(a)} and ${getName(b)} differ before or at index ${index + 1}, where the terms are the same`;
        }
      }
      return null;
    }),
};

/**
 * A leader's log contains every entry that another server knows is committed, unless that server is in a later term.
 */
const leaderCompleteness: Invariant<World<Raft>> = {
  name: 'Leader Completeness',
  violation: (world) =>
    findPairViolation(world, (leader, server) => {
      if (!isLeader(leader) || leader.currentTerm < server.currentTerm) return null;
      for (let index = 0; index < getCommitIndex(server); index++) {
        if (!isSameEntry(leader.log[index], server.log[index])) {
          return `${getName(leader)} leads term ${leader.currentTerm} without entry ${index + 1}, which ${getName(server)} has committed`;
        }
      }
      return null;
    }),
};

/** No two servers have committed different entries at the same index. */
const stateMachineSafety: Invariant<World<Raft>> = {
  name: 'State Machine Safety',
  violation: (world) =>
    findPairViolation(world, (a, b) => {
      const minCommitIndex = Math.min(getCommitIndex(a), getCommitIndex(b));
      for (let index = 0; index < minCommitIndex; index++) {
        if (!isSameEntry(a.log[index], b.log[index])) {
          return `${getName(a)} and ${getName(b)} have committed different entries at index ${index + 1}`;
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
