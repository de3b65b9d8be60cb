/**
 * The moves of the Cassandra model: one write to a row, the failures that follow it, and the reads that look for it.
 */
import { filterReachableQuorums, listQuorums, type Quorums } from './quorums.ts';
import type { Cluster } from './settings.ts';
import { findReplicas, replicaAt, type State } from './state.ts';

export interface NodeFailure {
  readonly kind: 'crash' | 'powerLoss' | 'lostDisk' | 'lostZone';
  readonly nodes: readonly number[];
}

/** Lists the failures of each node in `upNodes`, and the loss of each zone. */
export type NodeFailureLister = (upNodes: readonly number[]) => readonly NodeFailure[];

/** The search keeps every state's moves, so they're created once and shared between the states. */
export function createNodeFailureLister({ zones, nodes }: Cluster): NodeFailureLister {
  const failuresByNode = nodes.map((node) =>
    (['crash', 'powerLoss', 'lostDisk'] as const).map((kind): NodeFailure => ({ kind, nodes: [node] })),
  );
  const zoneLosses = [...new Set(zones)].map((zone): NodeFailure => ({
    kind: 'lostZone',
    nodes: nodes.filter((node) => zones[node] === zone),
  }));
  return (upNodes) => {
    const failures: NodeFailure[] = [];
    for (const node of upNodes) failures.push(...(failuresByNode[node] ?? []));
    return failures.concat(zoneLosses);
  };
}

export type Move =
  | NodeFailure
  | { readonly kind: 'cut' }
  /** With `hint`, the coordinator acknowledges a write that it has only stored as a hint (consistency level ANY). */
  | { readonly kind: 'heal' | 'hint' }
  /**
   * `nodes` holds the coordinator. `accepting` is the Paxos quorum for a lightweight transaction, and otherwise empty.
   */
  | { readonly kind: 'send'; readonly nodes: readonly number[]; readonly accepting: readonly number[] }
  /** `confirm` acknowledges the write once `nodes` have it, and `spread` delivers it to `nodes` in the background. */
  | { readonly kind: 'confirm' | 'spread' | 'restart'; readonly nodes: readonly number[] }
  /** `from` is the replica that streams the row, or the replaced node itself if it joins empty. */
  | { readonly kind: 'replace'; readonly nodes: readonly number[]; readonly from: number }
  /** `nodes` are the replicas that the read queries, and `finds` is the value that it returns. */
  | { readonly kind: 'read'; readonly nodes: readonly number[]; readonly finds: 'new' | 'old' };

/**
 * The harm that a search looks for: a lost write (`loss`), a read of the old value after the acknowledgement (`stale`),
 * or a read of the old value after a read of the new one (`backwards`).
 */
export type CassandraSearchFocus = 'loss' | 'stale' | 'backwards';

interface MoveContext {
  readonly cluster: Cluster;
  readonly focus: CassandraSearchFocus;
  readonly isPruned: boolean;
  readonly writeQuorums: Quorums;
  readonly readQuorums: Quorums;
  readonly listNodeFailures: NodeFailureLister;
}

/** If `isPruned` is true, the generator omits moves that can't cause the harm any sooner. */
export function createCassandraMoveGenerator(
  cluster: Cluster,
  focus: CassandraSearchFocus,
  isPruned: boolean,
): (state: State) => readonly Move[] {
  const writeQuorums = listQuorums(cluster, cluster.writeLevel, 0);
  const readQuorums = cluster.readerCentres.flatMap((centre) => listQuorums(cluster, cluster.readLevel, centre));
  const listNodeFailures = createNodeFailureLister(cluster);
  const context: MoveContext = { cluster, focus, isPruned, writeQuorums, readQuorums, listNodeFailures };
  return (state) => {
    // A read of the old value is the harm, so it ends the run.
    if (state.lastRead === 'old') return [];
    const upNodes = findReplicas(state, ({ status }) => status === 'up');
    if (state.client === 'idle') return listMovesBeforeWrite(context, state, upNodes);
    return [
      ...listClientMoves(context, state, upNodes),
      ...listCatchUpMoves(context, state, upNodes),
      ...listFaults(context, state, upNodes),
    ];
  };
}

/**
 * A pruned search skips failures here, because a replica that's down before the write does no more harm than a slow
 * one.
 */
function listMovesBeforeWrite(
  { cluster, isPruned, listNodeFailures }: MoveContext,
  state: State,
  upNodes: readonly number[],
): readonly Move[] {
  if (isPruned) return listSendMoves(cluster, upNodes);
  return [
    ...listSendMoves(cluster, upNodes),
    ...listRecoveryMoves(cluster, state, upNodes),
    ...listNodeFailures(upNodes),
  ];
}

/** Whether the client now relies on the write, because it was acknowledged or because a read has returned it. */
const isReliedOn = (focus: CassandraSearchFocus, state: State): boolean =>
  focus === 'backwards' ? state.lastRead === 'new' : state.client === 'confirmed';

const filterReachableFromCoordinator = ({ isCut, coordinator }: State, upNodes: readonly number[]): readonly number[] =>
  isCut ? upNodes.filter((node) => node === coordinator) : upNodes;

/** Lists the possible acknowledgements of the write, and the reads that matter for the search's focus. */
function listClientMoves(context: MoveContext, state: State, upNodes: readonly number[]): readonly Move[] {
  const { cluster, focus, isPruned, writeQuorums, readQuorums } = context;
  const moves: Move[] = [];
  const canAckMatter = !isPruned || !isReliedOn(focus, state);
  if (canAckMatter && state.client === 'waiting' && state.coordinator !== null) {
    const quorums = filterReachableQuorums(writeQuorums, filterReachableFromCoordinator(state, upNodes));
    moves.push(...listAckMoves(cluster, quorums, state.coordinator));
  }
  if (focus === 'backwards' || (focus === 'stale' && isReliedOn(focus, state))) {
    moves.push(...listReadMoves(cluster, focus, state, filterReachableQuorums(readQuorums, upNodes), isPruned));
  }
  return moves;
}

/**
 * Lists the background delivery of the write or, if none is pending, the recoveries of failed replicas. A pruned search
 * skips both while every node is up, and always when it looks for a lost write.
 */
function listCatchUpMoves(
  { cluster, focus, isPruned }: MoveContext,
  state: State,
  upNodes: readonly number[],
): readonly Move[] {
  if (isPruned && (focus === 'loss' || upNodes.length === state.copies.length)) return [];
  const pendingReplicas = filterReachableFromCoordinator(state, upNodes).filter(
    (node) => replicaAt(state, node).isOwed,
  );
  // Pending writes are delivered first, because a node takes far longer to start than a message takes to arrive.
  return pendingReplicas.length > 0
    ? [{ kind: 'spread', nodes: pendingReplicas }]
    : listRecoveryMoves(cluster, state, upNodes);
}

/**
 * Lists the node failures, and the start or end of a network partition. Except at consistency level ANY, a pruned
 * search waits until the client relies on the write, and only fails single nodes that have or coordinate it.
 */
function listFaults(
  { cluster, focus, isPruned, listNodeFailures }: MoveContext,
  state: State,
  upNodes: readonly number[],
): readonly Move[] {
  const { coordinator, isCut } = state;
  const moves: Move[] = [];
  // At consistency level ANY, a hint alone is enough to acknowledge a write once every replica has failed.
  if (!isPruned || (cluster.writeLevel === 'ANY' && state.client === 'waiting')) {
    moves.push(...listNodeFailures(upNodes));
  } else if (isReliedOn(focus, state)) {
    const involvedNodes = upNodes.filter((node) => node === coordinator || replicaAt(state, node).holds !== 'old');
    moves.push(...listNodeFailures(involvedNodes));
  }
  const canCutMatter = !isPruned || isReliedOn(focus, state) || cluster.writeLevel === 'ANY';
  if (coordinator !== null && canCutMatter) moves.push({ kind: isCut ? 'heal' : 'cut' });
  return moves;
}

/** Any running node in the first data centre can coordinate the write. */
function listSendMoves(cluster: Cluster, upNodes: readonly number[]): readonly Move[] {
  const localNodes = upNodes.filter((node) => !cluster.replicasByCentre[1]?.includes(node));
  const quorums =
    cluster.serialLevel === null ? null : filterReachableQuorums(listQuorums(cluster, cluster.serialLevel, 0), upNodes);
  return localNodes.flatMap((node) =>
    // A lightweight transaction gets a move for each Paxos quorum that includes the coordinator. Other writes have no
    // quorum, and get a single move.
    (quorums?.filter((quorum) => quorum.includes(node)) ?? [[]]).map((accepting) => ({
      kind: 'send',
      nodes: [node],
      accepting,
    })),
  );
}

/**
 * The fastest replicas form the quorum, and if the coordinator is a replica, it's always one of them. A non-replica
 * coordinator only exists at consistency level ANY, where it can store a hint if it reaches no replica.
 */
function listAckMoves({ replicas }: Cluster, quorums: Quorums, coordinator: number): readonly Move[] {
  const isReplica = replicas.includes(coordinator);
  if (!isReplica && quorums.length === 0) return [{ kind: 'hint' }];
  return quorums
    .filter((nodes) => !isReplica || nodes.includes(coordinator))
    .map((nodes) => ({ kind: 'confirm', nodes }));
}

/**
 * Lists the reads that return the old value or, for the first read of a `backwards` search, the new one. Among reads of
 * the new value, a pruned search only tries those that repair the fewest replicas.
 */
function listReadMoves(
  cluster: Cluster,
  focus: CassandraSearchFocus,
  state: State,
  quorums: Quorums,
  isPruned: boolean,
): readonly Move[] {
  const isSerial = cluster.readLevel.endsWith('SERIAL');
  const replicasWithWrite = findReplicas(state, ({ holds }) => holds === 'new' || (isSerial && holds === 'accepted'));
  const countWithWrite = (nodes: readonly number[]): number =>
    nodes.filter((node) => replicasWithWrite.includes(node)).length;
  // A coordinator that's cut off can't form a quorum with other replicas.
  const reachableQuorums = quorums.filter(
    (nodes) => !state.isCut || nodes.length === 1 || !nodes.includes(state.coordinator ?? 0),
  );
  const finds = focus === 'backwards' && state.lastRead === null ? 'new' : 'old';
  // A read of the old value queries no replica with the write. A pruned read of the new one queries as many as it can.
  const targetCountWithWrite = finds === 'new' ? Math.max(1, ...reachableQuorums.map(countWithWrite)) : 0;
  return reachableQuorums
    .filter(
      (nodes) =>
        countWithWrite(nodes) === targetCountWithWrite ||
        (!isPruned && targetCountWithWrite > 0 && countWithWrite(nodes) > 0),
    )
    .map((nodes) => ({ kind: 'read', nodes, finds }));
}

/**
 * Lists the restarts and replacements of failed replicas. A replacement streams the row from a single replica, in its
 * own data centre if possible. A seed, or a node without `auto_bootstrap`, streams nothing.
 */
function listRecoveryMoves(
  { replicas, replicasByCentre }: Cluster,
  state: State,
  upNodes: readonly number[],
): readonly Move[] {
  const moves: Move[] = [];
  for (const node of replicas) {
    const { status } = replicaAt(state, node);
    if (status === 'down') moves.push({ kind: 'restart', nodes: [node] });
    if (status !== 'destroyed') continue;
    const peers = upNodes.filter((peer) => replicas.includes(peer) && !(state.isCut && peer === state.coordinator));
    const centre = replicasByCentre.find((members) => members.includes(node));
    const localPeers = peers.filter((peer) => centre?.includes(peer));
    const nodes = [node];
    for (const from of localPeers.length > 0 ? localPeers : peers) moves.push({ kind: 'replace', nodes, from });
    moves.push({ kind: 'replace', nodes, from: node });
  }
  return moves;
}
