/** What the nodes hold of one write to a Cassandra row. */
export interface RowReplica {
  /** `accepted` is a Paxos proposal that is not committed there yet, which only a serial read sees. */
  readonly holds: 'old' | 'accepted' | 'new';
  readonly status: 'up' | 'down' | 'destroyed';
  /** Whether the coordinator still has the write for this replica, as a message on its way or as a hint. */
  readonly isOwed: boolean;
}

export interface State {
  readonly copies: readonly RowReplica[];
  /** `null` before the write and after the coordinator has failed. */
  readonly coordinator: number | null;
  /** Whether the coordinator is cut off from all other nodes. */
  readonly isCut: boolean;
  readonly client: 'idle' | 'waiting' | 'confirmed';
  readonly lastRead: 'new' | 'old' | null;
}

export const replicaAt = (state: State, at: number): RowReplica => state.copies[at] as RowReplica;

export const findReplicas = (state: State, test: (copy: RowReplica, at: number) => boolean): number[] =>
  state.copies.map((_, at) => at).filter((at) => test(replicaAt(state, at), at));
