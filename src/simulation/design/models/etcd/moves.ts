/** Which steps are possible in an etcd cluster. */
import { memberKey, findVoters, findWorkingLeader } from './state.ts';
import type { Config } from './settings.ts';
import type { Member, State } from './state.ts';

const memberFaults = ['crash', 'powerLoss', 'lostDisk', 'cut', 'pause'] as const;

export type Fault = (typeof memberFaults)[number] | 'lostMessage' | 'lostZone' | 'blackout';

/** `put` commits a write and confirms it, whereas `commit` leaves the `answer` to a step of its own. */
type OrdinaryMove =
  | 'put'
  | 'commit'
  | 'answer'
  | 'repeat'
  | 'read'
  | 'elect'
  | 'return'
  | 'abandon'
  | 'restore'
  | 'force';

export interface Move {
  readonly kind: OrdinaryMove | Fault;
  /** The member, or the zone that is lost or loses power in a `blackout`. */
  readonly node: number;
}

const at = (kind: Move['kind'], nodes: readonly number[]): Move[] =>
  nodes.filter((node) => node >= 0).map((node) => ({ kind, node }));

/** Follows one write, with faults before and after it. */
export const listEtcdWriteMoves = (config: Config, state: State): readonly Move[] =>
  state.staleAt === null ? around('put', config, state, [...reads(config, state), ...blackouts(config, state)]) : [];

/** Follows a write whose answer may never arrive. */
export function listEtcdRetryMoves(config: Config, state: State): readonly Move[] {
  const leader = findWorkingLeader(config, state);
  if (state.client === 'confirmed') return [];
  if (state.client === 'waiting') {
    return [...at('answer', [leader]), ...faults(config, state, [leader]), ...at('lostMessage', [leader])];
  }
  return around('commit', config, state, at('repeat', state.client === 'unsure' ? [leader] : []));
}

/** Lets faults strike and last, and then tries a write. */
export function listEtcdOutageMoves(config: Config, state: State): readonly Move[] {
  if (state.client !== 'idle') return [];
  const leader = findWorkingLeader(config, state);
  return [...at('put', [leader]), ...faults(config, state), ...(leader < 0 ? elections(config, state) : [])];
}

/**
 * Leaves out the moves that do no more harm than another one. A fault before the write is no different from one that
 * strikes afterwards, at a member that has missed the write, unless it replaces a leader that keeps running.
 */
export function pruneEtcdMoves(config: Config, state: State, moves: readonly Move[]): readonly Move[] {
  const leader = findWorkingLeader(config, state);
  const codes = state.members.map((member) => memberKey(state, member));
  return moves.filter(({ kind, node }) => {
    if (kind === 'lostZone') return state.client !== 'idle';
    const isFault = memberFaults.some((fault) => fault === kind);
    if (isFault && state.client === 'idle') {
      return (kind === 'cut' || kind === 'pause') && node === leader && state.term === 1;
    }
    return !isFault || codes.indexOf(codes[node] as string) === node;
  });
}

function around(write: OrdinaryMove, config: Config, state: State, after: readonly Move[]): readonly Move[] {
  if (state.rebuilt !== null) return after;
  if (state.isAbandoned) return rebuilds(config, state);
  const leader = findWorkingLeader(config, state);
  const clientMoves = state.client === 'idle' ? at(write, [leader]) : after;
  return [...clientMoves, ...faults(config, state), ...recoveryMoves(config, state, leader)];
}

function reads(config: Config, state: State): readonly Move[] {
  if (state.client !== 'confirmed') return [];
  const leader = findWorkingLeader(config, state);
  const answers = ({ status, isLeader, write }: Member, node: number): boolean => {
    // Whichever member is asked, a linearizable read returns what the leader has after a majority has answered it.
    if (config.isLinearizable) return node === leader;
    if (config.reads === 'learner') return node >= config.voters && status === 'up';
    if (isLeader) return status === 'up' || (status === 'cut' && write === 'missing');
    return config.reads === 'any' && node < config.voters && status === 'up';
  };
  return at(
    'read',
    state.members.map((one, node) => (one.write !== 'applied' && answers(one, node) ? node : -1)),
  );
}

const logOrder = ['empty', 'missing', 'stored', 'applied'] as const;

/** A member is elected if a majority has no newer log than its own. Applying an entry makes the log no newer. */
function elections(config: Config, state: State): readonly Move[] {
  const present = findVoters(config, state, ({ status }) => status === 'up');
  const length = (node: number): number => Math.min(2, logOrder.indexOf((state.members[node] as Member).write));
  const wins = (node: number): boolean =>
    present.filter((one) => length(one) <= length(node)).length >= config.majority;
  return at('elect', distinct(state, present).filter(wins));
}

/** An election takes a second or two, so it comes before any restart and before any operator. */
function recoveryMoves(config: Config, state: State, leader: number): readonly Move[] {
  const voters = (test: (member: Member) => boolean): number[] => findVoters(config, state, test);
  if (leader >= 0) return at('return', voters(isPausedStaleLeader));
  if (voters(({ status }) => status === 'up').length >= config.majority) return elections(config, state);
  if (voters(({ status }) => status !== 'gone').length < config.majority) return at('abandon', [0]);
  const away = voters(({ status }) => status !== 'up' && status !== 'gone');
  return at('return', distinct(state, away));
}

/** A paused leader wakes up without having noticed anything, which matters if it has missed the write. */
export const isPausedStaleLeader = ({ status, isLeader, write }: Member): boolean =>
  status === 'paused' && isLeader && write === 'missing';

/** The operator takes care to force the survivor that is furthest ahead. */
function rebuilds(config: Config, state: State): readonly Move[] {
  const best = logOrder
    .flatMap((wanted) => findVoters(config, state, ({ status, write }) => status !== 'gone' && write === wanted))
    .at(-1);
  return config.repair === 'force' && best !== undefined ? at('force', [best]) : at('restore', [0]);
}

/** The learner has no vote, so its faults harm nothing. A zone is only lost as the first fault, which keeps the key free of zones. */
function faults(config: Config, state: State, among?: readonly number[]): readonly Move[] {
  const running = among ?? findVoters(config, state, ({ status }) => status === 'up');
  return [
    ...memberFaults.flatMap((kind) => at(kind, running)),
    ...at('lostZone', isUnharmed(state) ? [...new Set(config.zones)] : []),
  ];
}

/** Without fsync, the members that share their power can all forget the write at once. The first zone has the most. */
const blackouts = ({ hasFsync, zones, voters }: Config, state: State): readonly Move[] =>
  at('blackout', !hasFsync && voters > 1 && zones[1] === 0 && isUnharmed(state) ? [0] : []);

const isUnharmed = ({ term, members }: State): boolean => term === 1 && members.every(({ status }) => status === 'up');

/** One of each group of interchangeable members. */
function distinct(state: State, nodes: readonly number[]): readonly number[] {
  const codes = nodes.map((node) => memberKey(state, state.members[node] as Member));
  return nodes.filter((_, index) => codes.indexOf(codes[index] as string) === index);
}
