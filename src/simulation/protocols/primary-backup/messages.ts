/** What replicas and clients send to each other, and what each of them keeps on its disk and in its memory. */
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
   * The newest epoch that the replica has heard of. Each epoch belongs to the replica whose id is the epoch modulo the
   * number of replicas, so two replicas never lead the same one.
   */
  readonly epoch: number;
  /** Whether this replica is the primary of that epoch. */
  readonly isPrimary: boolean;
}
export interface PrimaryBackupVolatile {
  /** At a primary: how much of its log each replica holds. */
  readonly copied: readonly number[];
  /** At a primary: writes that it has not acknowledged yet. */
  readonly unanswered: readonly { readonly client: NodeId; readonly operation: OperationId }[];
  /** At a backup that is trying to become primary: the copies of the log that it has received so far. */
  readonly shown: readonly (ReplicaLog & { readonly from: NodeId })[] | null;
  /** At a client: its open write, and the replica that it is asking. */
  readonly open: (LoggedWrite & { readonly to: NodeId }) | null;
  /** At a replica that does not save its promises: the epoch that it has promised, if that is newer than its log. */
  readonly promised?: number;
}
export type PrimaryBackupMessage =
  | { readonly kind: 'write'; readonly operation: OperationId; readonly value: string }
  | { readonly kind: 'written'; readonly operation: OperationId }
  | { readonly kind: 'replicate'; readonly epoch: number; readonly log: readonly LoggedWrite[] }
  | { readonly kind: 'replicated'; readonly epoch: number; readonly length: number }
  | { readonly kind: 'propose'; readonly epoch: number }
  | {
      readonly kind: 'promise';
      readonly epoch: number;
      readonly logEpoch: number;
      readonly log: readonly LoggedWrite[];
    };
type PrimaryBackupTimer = 'replicate' | 'promote' | 'retry';
export type PrimaryBackup = Protocol<
  PrimaryBackupDurable,
  PrimaryBackupVolatile,
  PrimaryBackupMessage,
  PrimaryBackupTimer,
  string,
  'written'
>;
