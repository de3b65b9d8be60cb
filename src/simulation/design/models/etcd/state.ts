/** An etcd cluster, and how far one write has come in it. */
import type { Config } from './settings.ts';

export interface Member {
  /** A `wiped` member has lost its disk but can be started again, whereas one that is `gone` never returns. */
  readonly status: 'up' | 'down' | 'paused' | 'cut' | 'wiped' | 'gone';
  /** Whether it was elected and has not heard of a later term. */
  readonly isLeader: boolean;
  readonly term: number;
  /** A member stores the write first, and applies it when it learns that the write is committed. An `empty` one has no log at all. */
  readonly write: 'empty' | 'missing' | 'stored' | 'applied';
}

export interface State {
  readonly members: readonly Member[];
  readonly term: number;
  /** An `unsure` client got no answer. */
  readonly client: 'idle' | 'waiting' | 'unsure' | 'confirmed';
  readonly isDoneTwice: boolean;
  /** The member that has answered a read without the write. */
  readonly staleAt: number | null;
  /** Whether the operator has given up on the old cluster. */
  readonly isAbandoned: boolean;
  /** How the operator has made a new cluster out of the old one. */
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

/** The voting members that pass the test. */
export function findVoters(config: Config, state: State, test: (member: Member) => boolean): number[] {
  const found: number[] = [];
  for (let node = 0; node < config.voters; node++) if (test(state.members[node] as Member)) found.push(node);
  return found;
}

/** The leader that a majority would still answer, because none of them is in a later term. Otherwise -1. */
export function findWorkingLeader(config: Config, state: State): number {
  const isFollowed = (leader: Member): boolean =>
    state.rebuilt !== null ||
    findVoters(config, state, ({ status, term }) => status === 'up' && term <= leader.term).length >= config.majority;
  return state.members.findIndex((one) => one.isLeader && one.status === 'up' && isFollowed(one));
}

/** The bare majority that commits a write. It is as close to the leader's zone as it can be, which is the worst case. */
export function pickCommitQuorum(config: Config, state: State, leader: number): readonly number[] {
  const others = findVoters(config, state, ({ status }) => status === 'up').filter((node) => node !== leader);
  return [leader, ...others].slice(0, config.majority);
}

/**
 * Members with the same code are interchangeable. It makes no difference why a member is away, unless it is a leader
 * that has missed the write. Zones make none either, because a zone is only lost as the first fault.
 */
export function memberKey(state: State, { status, isLeader, term, write }: Member): string {
  if (status === 'gone' || status === 'wiped') return status;
  if (status !== 'up' && !(isLeader && write === 'missing')) return write;
  return `${status}${write}${isLeader ? 'L' : ''}${term === state.term ? '' : 'O'}`;
}

export function etcdStateKey({ voters }: Config, state: State): string {
  const codes = state.members.map((member) => memberKey(state, member));
  const { term, client, isDoneTwice, staleAt, isAbandoned, rebuilt } = state;
  const learner = codes.splice(voters).join();
  return `${codes.sort().join()} ${learner} ${term === 1}${client}${isDoneTwice}${staleAt !== null}${isAbandoned}${rebuilt}`;
}
