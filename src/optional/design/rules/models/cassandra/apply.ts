/** Applies a move to the replicas of a Cassandra row. */
import type { Move, NodeFailure } from './moves.ts';
import type { Cluster } from './settings.ts';
import { replicaAt, type RowReplica, type State } from './state.ts';

export function applyCassandraMove(cluster: Cluster, state: State, move: Move): State {
  const writeReceived = { holds: 'new', isOwed: false } as const;
  switch (move.kind) {
    case 'send': {
      // `move.nodes` holds only the coordinator.
      const coordinator = move.nodes[0] ?? 0;
      const sentState: State = { ...state, coordinator, client: 'waiting' };
      const acceptedState = updateReplicas(
        updateReplicas(sentState, cluster.replicas, { isOwed: true }),
        move.accepting,
        { holds: 'accepted' },
      );
      // A coordinator that's also a replica applies the write immediately.
      return cluster.replicas.includes(coordinator)
        ? updateReplicas(acceptedState, move.nodes, writeReceived)
        : acceptedState;
    }
    case 'confirm':
      return { ...updateReplicas(state, move.nodes, writeReceived), client: 'confirmed' };
    case 'hint':
      return { ...state, client: 'confirmed' };
    case 'spread':
      return updateReplicas(state, move.nodes, writeReceived);
    case 'read': {
      const repairedNodes = move.finds === 'new' && cluster.repairsOnRead ? move.nodes : [];
      return { ...updateReplicas(state, repairedNodes, writeReceived), lastRead: move.finds };
    }
    case 'restart':
      return updateReplicas(state, move.nodes, { status: 'up' });
    case 'replace':
      return updateReplicas(state, move.nodes, {
        status: 'up',
        holds: replicaAt(state, move.from).holds === 'new' ? 'new' : 'old',
      });
    case 'cut':
    case 'heal':
      return { ...state, isCut: move.kind === 'cut' };
    default:
      return applyNodeFailure(cluster, state, move);
  }
}

function applyNodeFailure(cluster: Cluster, state: State, { kind, nodes }: NodeFailure): State {
  const isDestroyed = kind === 'lostDisk' || kind === 'lostZone';
  const nextState = updateReplicas(state, nodes, {
    status: isDestroyed ? 'destroyed' : 'down',
    // Unless the commit log is synced before the acknowledgement, even a crash loses the write.
    ...((isDestroyed || !cluster.syncsBeforeAck) && { holds: 'old' }),
  });
  if (state.coordinator === null || !nodes.includes(state.coordinator)) return nextState;
  // The coordinator's hints are lost with it, because hints are buffered for ten seconds regardless of
  // `commitlog_sync`.
  return { ...updateReplicas(nextState, cluster.replicas, { isOwed: false }), coordinator: null, isCut: false };
}

function updateReplicas(state: State, nodes: readonly number[], change: Partial<RowReplica>): State {
  // Unlike `map`, `slice` returns the same kind of array once V8 has optimised it, so callers aren't compiled again.
  const copies = state.copies.slice();
  for (const node of nodes) copies[node] = updateReplica(replicaAt(state, node), change);
  return { ...state, copies };
}

/** Copying the fields explicitly is faster than spreading, because the changes have so many different object shapes. */
const updateReplica = (replica: RowReplica, change: Partial<RowReplica>): RowReplica => ({
  holds: change.holds ?? replica.holds,
  status: change.status ?? replica.status,
  isOwed: change.isOwed ?? replica.isOwed,
});
