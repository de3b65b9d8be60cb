/** One write to a Cassandra row, the failures that follow it, and the reads that look for it. */
import { filterReachableQuorums, listQuorums, type Quorums } from './quorums.ts';
import type { Cluster } from './settings.ts';
import { findReplicas, replicaAt, type State } from './state.ts';

export interface NodeFailure {
  readonly kind: 'crash' | 'powerLoss' | 'lostDisk' | 'lostZone';
  readonly nodes: readonly number[];
}

export const listNodeFailures = ({ zones, nodes }: Cluster, up: readonly number[]): readonly NodeFailure[] => [
  ...up.flatMap((at) => (['crash', 'powerLoss', 'lostDisk'] as const).map((kind) => ({ kind, nodes: [at] }))),
  ...[...new Set(zones)].map((zone) => ({
    kind: 'lostZone' as const,
    nodes: nodes.filter((at) => zones[at] === zone),
  })),
];

export type Move =
  | NodeFailure
  | { readonly kind: 'cut' }
  | { readonly kind: 'heal' | 'hint' }
  /** `accepting` is the quorum of a lightweight transaction, and otherwise empty. */
  | { readonly kind: 'send'; readonly nodes: readonly number[]; readonly accepting: readonly number[] }
  | { readonly kind: 'confirm' | 'spread' | 'restart'; readonly nodes: readonly number[] }
  /** `from` is the replaced node itself if it joins empty. */
  | { readonly kind: 'replace'; readonly nodes: readonly number[]; readonly from: number }
  | { readonly kind: 'read'; readonly nodes: readonly number[]; readonly finds: 'new' | 'old' };

/** What a search looks for: a lost write, an old value after the confirmation, or an old value after a new one. */
export type CassandraSearchFocus = 'loss' | 'stale' | 'backwards';

interface Search {
  readonly cluster: Cluster;
  readonly focus: CassandraSearchFocus;
  readonly isPruned: boolean;
  readonly writeQuorums: Quorums;
  readonly readQuorums: Quorums;
}

/** With `isPruned`, it leaves out the moves that cannot bring the harm about any sooner. */
export function createCassandraMoveGenerator(
  cluster: Cluster,
  focus: CassandraSearchFocus,
  isPruned: boolean,
): (state: State) => readonly Move[] {
  const writeQuorums = listQuorums(cluster, cluster.write, 0);
  const readQuorums = cluster.readerCentres.flatMap((centre) => listQuorums(cluster, cluster.read, centre));
  const search: Search = { cluster, focus, isPruned, writeQuorums, readQuorums };
  return (state) => {
    if (state.lastRead === 'old') return [];
    const up = findReplicas(state, ({ status }) => status === 'up');
    if (state.client === 'idle') return movesBeforeWrite(search, state, up);
    return [...clientMoves(search, state, up), ...catchingUp(search, state, up), ...faults(search, state, up)];
  };
}

/** A replica that is down before the write does no more harm than a slow one. */
function movesBeforeWrite({ cluster, isPruned }: Search, state: State, up: readonly number[]): readonly Move[] {
  if (isPruned) return sendings(cluster, up);
  return [...sendings(cluster, up), ...returns(cluster, state, up), ...listNodeFailures(cluster, up)];
}

/** Whether the client now counts on the write, because it was confirmed or because a read has returned it. */
const isReliedOn = (focus: CassandraSearchFocus, state: State): boolean =>
  focus === 'backwards' ? state.lastRead === 'new' : state.client === 'confirmed';

const reachedByCoordinator = ({ isCut, coordinator }: State, up: readonly number[]): readonly number[] =>
  isCut ? up.filter((at) => at === coordinator) : up;

function clientMoves(search: Search, state: State, up: readonly number[]): readonly Move[] {
  const { cluster, focus, isPruned, writeQuorums, readQuorums } = search;
  const moves: Move[] = [];
  const canConfirmationMatter = !isPruned || !isReliedOn(focus, state);
  if (canConfirmationMatter && state.client === 'waiting' && state.coordinator !== null) {
    const quorums = filterReachableQuorums(writeQuorums, reachedByCoordinator(state, up));
    moves.push(...confirmations(cluster, quorums, state.coordinator));
  }
  if (focus === 'backwards' || (focus === 'stale' && isReliedOn(focus, state))) {
    moves.push(...reads(cluster, focus, state, filterReachableQuorums(readQuorums, up), isPruned));
  }
  return moves;
}

function catchingUp({ cluster, focus, isPruned }: Search, state: State, up: readonly number[]): readonly Move[] {
  if (isPruned && (focus === 'loss' || up.length === state.copies.length)) return [];
  const owed = reachedByCoordinator(state, up).filter((at) => replicaAt(state, at).isOwed);
  // A node takes far longer to start than a message takes to arrive.
  return owed.length > 0 ? [{ kind: 'spread', nodes: owed }] : returns(cluster, state, up);
}

function faults({ cluster, focus, isPruned }: Search, state: State, up: readonly number[]): readonly Move[] {
  const { coordinator, isCut } = state;
  const moves: Move[] = [];
  // At ANY, a write is confirmed with a mere hint once every replica has failed.
  if (!isPruned || (cluster.write === 'ANY' && state.client === 'waiting')) {
    moves.push(...listNodeFailures(cluster, up));
  } else if (isReliedOn(focus, state)) {
    const involved = up.filter((at) => at === coordinator || replicaAt(state, at).holds !== 'old');
    moves.push(...listNodeFailures(cluster, involved));
  }
  const canCutMatter = !isPruned || isReliedOn(focus, state) || cluster.write === 'ANY';
  if (coordinator !== null && canCutMatter) moves.push({ kind: isCut ? 'heal' : 'cut' });
  return moves;
}

function sendings(cluster: Cluster, up: readonly number[]): readonly Move[] {
  const local = up.filter((at) => !cluster.centres[1]?.includes(at));
  const quorums = cluster.serial === null ? null : filterReachableQuorums(listQuorums(cluster, cluster.serial, 0), up);
  return local.flatMap((at) =>
    (quorums?.filter((one) => one.includes(at)) ?? [[]]).map((accepting) => ({ kind: 'send', nodes: [at], accepting })),
  );
}

/** The fastest replicas decide, and a coordinator that is a replica is always among them. */
function confirmations({ replicas }: Cluster, quorums: Quorums, coordinator: number): readonly Move[] {
  const isReplica = replicas.includes(coordinator);
  if (!isReplica && quorums.length === 0) return [{ kind: 'hint' }];
  return quorums
    .filter((nodes) => !isReplica || nodes.includes(coordinator))
    .map((nodes) => ({ kind: 'confirm', nodes }));
}

/** Of the reads that find the new value, a pruned search only tries those that repair the fewest replicas. */
function reads(
  cluster: Cluster,
  focus: CassandraSearchFocus,
  state: State,
  quorums: Quorums,
  isPruned: boolean,
): readonly Move[] {
  const isSerial = cluster.read.endsWith('SERIAL');
  const knowing = findReplicas(state, ({ holds }) => holds === 'new' || (isSerial && holds === 'accepted'));
  const count = (nodes: readonly number[]): number => nodes.filter((at) => knowing.includes(at)).length;
  const possible = quorums.filter(
    (nodes) => !state.isCut || nodes.length === 1 || !nodes.includes(state.coordinator ?? 0),
  );
  const finds = focus === 'backwards' && state.lastRead === null ? 'new' : 'old';
  const wanted = finds === 'new' ? Math.max(1, ...possible.map(count)) : 0;
  return possible
    .filter((nodes) => count(nodes) === wanted || (!isPruned && wanted > 0 && count(nodes) > 0))
    .map((nodes) => ({ kind: 'read', nodes, finds }));
}

/**
 * A replacement streams the row from a single replica, which is in its own data centre if possible. A seed, or a node
 * without `auto_bootstrap`, streams nothing.
 */
function returns({ replicas, centres }: Cluster, state: State, up: readonly number[]): readonly Move[] {
  return replicas.flatMap((at): Move[] => {
    const { status } = replicaAt(state, at);
    if (status !== 'destroyed') return status === 'down' ? [{ kind: 'restart', nodes: [at] }] : [];
    const peers = up.filter((peer) => replicas.includes(peer) && !(state.isCut && peer === state.coordinator));
    const local = peers.filter((peer) => centres.some((centre) => centre.includes(at) && centre.includes(peer)));
    return [...(local.length > 0 ? local : peers), at].map((from) => ({ kind: 'replace', nodes: [at], from }));
  });
}
