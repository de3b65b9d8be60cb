/** The messages of primary-backup replication, and the state that replicas and clients keep on disk and in memory. */
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';

export interface LoggedWrite {
  readonly operation: OperationId;
  readonly value: string;
}
/** A log, and the epoch of the primary that last wrote to it. */
export interface ReplicaLog {
  readonly logEpoch: number;
  readonly log: readonly LoggedWrite[];
}
export interface PrimaryBackupDurable extends ReplicaLog {
  /**
   * The newest epoch that the replica has seen. Each epoch belongs to the replica whose ID is the epoch modulo the
   * number of replicas, so two replicas never lead the same epoch.
   */
  readonly epoch: number;
  /** Whether this replica believes that it's the primary for `epoch`. */
  readonly isPrimary: boolean;
}
export interface PrimaryBackupVolatile {
  /** Primary only: how many log entries each backup has confirmed, indexed by node. The primary's own count stays 0. */
  readonly copied: readonly number[];
  /** Primary only: the writes that it hasn't acknowledged yet. */
  readonly unanswered: readonly { readonly client: NodeId; readonly operation: OperationId }[];
  /**
   * The promises that a backup has collected while trying to become primary, including its own. Each one contains the
   * sender's log. `null` if the node isn't trying to become primary.
   */
  readonly shown: readonly (ReplicaLog & { readonly from: NodeId })[] | null;
  /** Client only: its pending write, and the replica that it was last sent to. */
  readonly open: (LoggedWrite & { readonly to: NodeId }) | null;
  /** Only if `savesPromise` is false: the epoch that the replica has promised, if it's newer than `logEpoch`. */
  readonly promised?: number;
}
export type PrimaryBackupMessage =
  | { readonly kind: 'write'; readonly operation: OperationId; readonly value: string }
  | { readonly kind: 'written'; readonly operation: OperationId }
  /** The primary sends its whole log. This also serves as its heartbeat. */
  | { readonly kind: 'replicate'; readonly epoch: number; readonly log: readonly LoggedWrite[] }
  /** A backup confirms that it has persisted the first `length` entries. */
  | { readonly kind: 'replicated'; readonly epoch: number; readonly length: number }
  /** A backup asks the other replicas to accept it as the primary for `epoch`. */
  | { readonly kind: 'propose'; readonly epoch: number }
  /** A replica accepts the proposal, promises to ignore older epochs, and sends its log. */
  | {
      readonly kind: 'promise';
      readonly epoch: number;
      readonly logEpoch: number;
      readonly log: readonly LoggedWrite[];
    };
/**
 * `replicate` makes the primary resend its log, `promote` makes a backup try to take over, and `retry` makes a client
 * try the next replica.
 */
type PrimaryBackupTimer = 'replicate' | 'promote' | 'retry';
export type PrimaryBackup = Protocol<
  PrimaryBackupDurable,
  PrimaryBackupVolatile,
  PrimaryBackupMessage,
  PrimaryBackupTimer,
  string,
  'written'
>;
