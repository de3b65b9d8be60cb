/** Lists the moves that are possible in an etcd cluster. */
import { memberKey, findVoters, findWorkingLeader } from './state.ts';
import type { Config } from './settings.ts';
import type { Member, State } from './state.ts';

const memberFaults = ['crash', 'powerLoss', 'lostDisk', 'cut', 'pause'] as const;

/** A `blackout` is a power failure in a whole zone. */
export type Fault = (typeof memberFaults)[number] | 'lostMessage' | 'lostZone' | 'blackout';

/**
 * `put` commits and acknowledges a write in one move, whereas `commit` leaves the acknowledgement to a separate
 * `answer` move. `repeat` is the client's retry, and `return` brings a member back after a fault. An operator can
 * `abandon` the cluster, and then `restore` a snapshot or `force` a new cluster.
 */
type NonFaultMoveKind =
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
  readonly kind: NonFaultMoveKind | Fault;
  /** The member's index, or the zone's for `lostZone` and `blackout`. `abandon` and `restore` always use 0. */
  readonly node: number;
}

/** Creates one move per node. It skips -1, which means "no such member", as when there's no leader. */
const createMoves = (kind: Move['kind'], nodes: readonly number[]): Move[] =>
  nodes.filter((node) => node >= 0).map((node) => ({ kind, node }));

/** Lists the moves for a single write, with faults before and after it. */
export const listEtcdWriteMoves = (config: Config, state: State): readonly Move[] =>
  state.staleAt === null
    ? listMovesAroundWrite('put', config, state, [...listStaleReads(config, state), ...listBlackouts(config, state)])
    : [];

/** Lists the moves for a write whose response may never arrive, and for its retry. */
export function listEtcdRetryMoves(config: Config, state: State): readonly Move[] {
  const leader = findWorkingLeader(config, state);
  if (state.client === 'confirmed') return [];
  if (state.client === 'waiting') {
    return [
      ...createMoves('answer', [leader]),
      ...listFaults(config, state, [leader]),
      ...createMoves('lostMessage', [leader]),
    ];
  }
  return listMovesAroundWrite(
    'commit',
    config,
    state,
    createMoves('repeat', state.client === 'unsure' ? [leader] : []),
  );
}

/** Lists the moves for the outage search, which injects lasting faults and then attempts a write. */
export function listEtcdOutageMoves(config: Config, state: State): readonly Move[] {
  if (state.client !== 'idle') return [];
  const leader = findWorkingLeader(config, state);
  return [
    ...createMoves('put', [leader]),
    ...listFaults(config, state),
    ...(leader < 0 ? listElections(config, state) : []),
  ];
}

/**
 * Removes moves that can't do more harm than another move. A fault before the write is equivalent to a later fault on a
 * member that missed the write, unless it replaces a leader that keeps running. Among interchangeable members, only the
 * first gets a fault.
 */
export function pruneEtcdMoves(config: Config, state: State, moves: readonly Move[]): readonly Move[] {
  const leader = findWorkingLeader(config, state);
  const memberKeys = state.members.map((member) => memberKey(state, member));
  return moves.filter(({ kind, node }) => {
    if (kind === 'lostZone') return state.client !== 'idle';
    const isFault = memberFaults.some((fault) => fault === kind);
    if (isFault && state.client === 'idle') {
      return (kind === 'cut' || kind === 'pause') && node === leader && state.term === 1;
    }
    return !isFault || memberKeys.indexOf(memberKeys[node] as string) === node;
  });
}

/**
 * Lists the write (or `movesAfterWrite` once the client has sent it), the faults and the recovery moves. An abandoned
 * cluster can only be rebuilt, and after that only `movesAfterWrite` are left.
 */
function listMovesAroundWrite(
  writeKind: NonFaultMoveKind,
  config: Config,
  state: State,
  movesAfterWrite: readonly Move[],
): readonly Move[] {
  if (state.rebuilt !== null) return movesAfterWrite;
  if (state.isAbandoned) return listRebuilds(config, state);
  const leader = findWorkingLeader(config, state);
  const clientMoves = state.client === 'idle' ? createMoves(writeKind, [leader]) : movesAfterWrite;
  return [...clientMoves, ...listFaults(config, state), ...listRecoveryMoves(config, state, leader)];
}

/** Lists the reads that would miss the acknowledged write, because the member that serves them hasn't applied it. */
function listStaleReads(config: Config, state: State): readonly Move[] {
  if (state.client !== 'confirmed') return [];
  const leader = findWorkingLeader(config, state);
  const canServeRead = ({ status, isLeader, write }: Member, node: number): boolean => {
    // Whichever member receives it, a linearizable read returns the leader's data, once a majority has responded to the
    // leader.
    if (config.isLinearizable) return node === leader;
    if (config.reads === 'learner') return node >= config.voterCount && status === 'up';
    if (isLeader) return status === 'up' || (status === 'cut' && write === 'missing');
    return config.reads === 'any' && node < config.voterCount && status === 'up';
  };
  return createMoves(
    'read',
    state.members.map((member, node) => (member.write !== 'applied' && canServeRead(member, node) ? node : -1)),
  );
}

const writeStagesInOrder = ['empty', 'missing', 'stored', 'applied'] as const;

/**
 * A member can win if its log is at least as up to date as a majority's. Applying an entry doesn't make a log any
 * newer, so `applied` ranks the same as `stored`.
 */
function listElections(config: Config, state: State): readonly Move[] {
  const upVoters = findVoters(config, state, ({ status }) => status === 'up');
  const getLogRank = (node: number): number =>
    Math.min(2, writeStagesInOrder.indexOf((state.members[node] as Member).write));
  const canWin = (node: number): boolean =>
    upVoters.filter((voter) => getLogRank(voter) <= getLogRank(node)).length >= config.majority;
  return createMoves('elect', dedupeMembers(state, upVoters).filter(canWin));
}

/**
 * Lists the cluster's next steps towards recovery. `leader` is -1 if there's no working leader. An election only takes
 * a second or two, so it happens before any restart or operator action.
 */
function listRecoveryMoves(config: Config, state: State, leader: number): readonly Move[] {
  const selectVoters = (predicate: (member: Member) => boolean): number[] => findVoters(config, state, predicate);
  if (leader >= 0) return createMoves('return', selectVoters(isPausedStaleLeader));
  if (selectVoters(({ status }) => status === 'up').length >= config.majority) return listElections(config, state);
  if (selectVoters(({ status }) => status !== 'gone').length < config.majority) return createMoves('abandon', [0]);
  const unavailableVoters = selectVoters(({ status }) => status !== 'up' && status !== 'gone');
  return createMoves('return', dedupeMembers(state, unavailableVoters));
}

/** A paused leader wakes up unaware of what has happened, which matters if it has missed the write. */
export const isPausedStaleLeader = ({ status, isLeader, write }: Member): boolean =>
  status === 'paused' && isLeader && write === 'missing';

/** Assumes that the operator runs `--force-new-cluster` on the most up-to-date survivor. */
function listRebuilds(config: Config, state: State): readonly Move[] {
  const bestSurvivor = writeStagesInOrder
    .flatMap((stage) => findVoters(config, state, ({ status, write }) => status !== 'gone' && write === stage))
    .at(-1);
  return config.repair === 'force' && bestSurvivor !== undefined
    ? createMoves('force', [bestSurvivor])
    : createMoves('restore', [0]);
}

/**
 * Lists the faults of the `candidates` (by default, every voter that's up), and the lost zones. The learner has no
 * vote, so its faults are harmless and are skipped. A zone can only be lost while the cluster is intact, which lets the
 * state key ignore zones.
 */
function listFaults(config: Config, state: State, candidates?: readonly number[]): readonly Move[] {
  const targets = candidates ?? findVoters(config, state, ({ status }) => status === 'up');
  return [
    ...memberFaults.flatMap((kind) => createMoves(kind, targets)),
    ...createMoves('lostZone', isClusterIntact(state) ? [...new Set(config.zones)] : []),
  ];
}

/**
 * Without fsync, members that share a power supply can all lose the write at once. Only the first zone is tried,
 * because it has the most members, and only if it has at least two (`zones[1] === 0`).
 */
const listBlackouts = ({ hasFsync, zones, voterCount }: Config, state: State): readonly Move[] =>
  createMoves('blackout', !hasFsync && voterCount > 1 && zones[1] === 0 && isClusterIntact(state) ? [0] : []);

const isClusterIntact = ({ term, members }: State): boolean =>
  term === 1 && members.every(({ status }) => status === 'up');

/** Keeps one member from each group of interchangeable members. */
function dedupeMembers(state: State, nodes: readonly number[]): readonly number[] {
  const memberKeys = nodes.map((node) => memberKey(state, state.members[node] as Member));
  return nodes.filter((_, index) => memberKeys.indexOf(memberKeys[index] as string) === index);
}
