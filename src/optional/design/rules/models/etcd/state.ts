/** The state of an etcd cluster, and the progress of one write through it. */
import type { Config } from './settings.ts';

export interface Member {
  /** A `wiped` member has lost its disk but can be restarted, whereas a member that's `gone` never returns. */
  readonly status: 'up' | 'down' | 'paused' | 'cut' | 'wiped' | 'gone';
  /** Whether the member was elected and hasn't heard of a later term. */
  readonly isLeader: boolean;
  readonly term: number;
  /**
   * How far the write has got on this member. A member stores the write first, and applies it once it learns that the
   * write is committed. `missing` means that its log lacks the write, and `empty` that it has no log at all.
   */
  readonly write: 'empty' | 'missing' | 'stored' | 'applied';
}

export interface State {
  readonly members: readonly Member[];
  /** The latest term. A member's own `term` is lower if it has missed an election. */
  readonly term: number;
  /** `unsure` means that the client got no response, and `confirmed` that the write has been acknowledged. */
  readonly client: 'idle' | 'waiting' | 'unsure' | 'confirmed';
  /** Whether a retry has applied the change a second time. */
  readonly isDoneTwice: boolean;
  /** The index of the member that served a stale read, if any. */
  readonly staleAt: number | null;
  /** Whether the operator has given up on the old cluster. */
  readonly isAbandoned: boolean;
  /** How the operator rebuilt the cluster: from a snapshot, or with `--force-new-cluster`. */
  readonly rebuilt: 'restore' | 'force' | null;
}

export const initialEtcdState = ({ zones }: Config): State => ({
  members: zones.map((_, node) => ({ status: 'up', isLeader: node === 0, term: 1, write: 'missing' })),
  term: 1,
  client: 'idle',
  isDoneTwice: false,
  staleAt: null,
  isAbandoned: false,
  rebuilt: null,
});

export const hasWrite = ({ write }: Member): boolean => write === 'stored' || write === 'applied';

export const memberName = (node: number): string => 'ABCDEFGH'.charAt(node);

/** Returns the indices of the voting members that match the predicate. */
export function findVoters(config: Config, state: State, predicate: (member: Member) => boolean): number[] {
  const matches: number[] = [];
  for (let node = 0; node < config.voterCount; node++) if (predicate(state.members[node] as Member)) matches.push(node);
  return matches;
}

/**
 * Returns the index of a running leader for which a majority of the voters are up and not in a later term, or -1 if
 * there isn't one. The leader of a rebuilt cluster doesn't need a majority of the old members.
 */
export function findWorkingLeader(config: Config, state: State): number {
  const hasMajority = (leader: Member): boolean =>
    state.rebuilt !== null ||
    findVoters(config, state, ({ status, term }) => status === 'up' && term <= leader.term).length >= config.majority;
  return state.members.findIndex((member) => member.isLeader && member.status === 'up' && hasMajority(member));
}

/**
 * Picks the bare majority that commits a write: the leader first, then the lowest-numbered followers that are up.
 * Members are ordered by zone, so this tends to keep the write in the first zone, which is the worst case.
 */
export function pickCommitQuorum(config: Config, state: State, leader: number): readonly number[] {
  const followers = findVoters(config, state, ({ status }) => status === 'up').filter((node) => node !== leader);
  return [leader, ...followers].slice(0, config.majority);
}

/**
 * Members with the same key are interchangeable. A `gone` or `wiped` member is keyed by its status alone. A member
 * that's down, paused or cut off is keyed by `write` alone, unless it's a leader that has missed the write.
 *
 * The key leaves out the zone. A zone can only be lost as the first fault, so after that a member's zone has no effect.
 */
export function memberKey(state: State, { status, isLeader, term, write }: Member): string {
  if (status === 'gone' || status === 'wiped') return status;
  if (status !== 'up' && !(isLeader && write === 'missing')) return write;
  // `L` marks a leader, and `O` a member in an old term.
  return `${status}${write}${isLeader ? 'L' : ''}${term === state.term ? '' : 'O'}`;
}

/** Sorts the voters' keys, so that states that only differ in the order of the voters share a key. */
export function etcdStateKey({ voterCount }: Config, state: State): string {
  const memberKeys = state.members.map((member) => memberKey(state, member));
  const { term, client, isDoneTwice, staleAt, isAbandoned, rebuilt } = state;
  const learnerKey = memberKeys.splice(voterCount).join();
  // Term numbers are left out, so that repeated elections don't keep creating new states. The members' keys say who's
  // in an old term, and the first term is kept apart because some rules test for it (see `pruneEtcdMoves`).
  return `${memberKeys.sort().join()} ${learnerKey} ${term === 1}${client}${isDoneTwice}${staleAt !== null}${isAbandoned}${rebuilt}`;
}
