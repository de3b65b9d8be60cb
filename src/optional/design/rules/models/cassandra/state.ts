/** One node's copy of the row that the Cassandra model writes to. */
export interface RowReplica {
  /** `accepted` means a Paxos proposal that isn't committed on this replica yet, so only a serial read sees it. */
  readonly holds: 'old' | 'accepted' | 'new';
  /** A `down` node can restart, whereas a `destroyed` one has lost its disk and has to be replaced. */
  readonly status: 'up' | 'down' | 'destroyed';
  /** Whether the coordinator still has the write for this replica, either as an in-flight message or as a hint. */
  readonly isOwed: boolean;
}

export interface State {
  /** One entry per node. */
  readonly copies: readonly RowReplica[];
  /** `null` before the write and after the coordinator has failed. */
  readonly coordinator: number | null;
  /** Whether the coordinator is cut off from all other nodes. */
  readonly isCut: boolean;
  /** `confirmed` means that the write has been acknowledged. */
  readonly client: 'idle' | 'waiting' | 'confirmed';
  /** The value that the latest read returned, or `null` before the first read. */
  readonly lastRead: 'new' | 'old' | null;
}

export const replicaAt = (state: State, node: number): RowReplica => state.copies[node] as RowReplica;

/** Returns the indices of the nodes that match the predicate. */
export function findReplicas(state: State, predicate: (replica: RowReplica, node: number) => boolean): number[] {
  const matches: number[] = [];
  for (let node = 0; node < state.copies.length; node++) {
    if (predicate(replicaAt(state, node), node)) matches.push(node);
  }
  return matches;
}
