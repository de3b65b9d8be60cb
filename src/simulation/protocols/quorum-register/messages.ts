/**
 * The messages of the quorum register, and the state of its clients, replicas and fallback nodes. Values are ordered by
 * their versions.
 */
import type { RegisterRequest, RegisterResponse } from '#simulation/protocols/kit/families/register-history.ts';
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';

/** Versions are compared by number, then by client ID, and the higher one wins. */
type Version = readonly [number: number, client: NodeId];
export interface VersionedValue {
  readonly version: Version;
  /** `null` until the register has been written. */
  readonly value: string | null;
}
/** A value that a fallback node stores for the replica `home` until it can hand it off (hinted hand-off). */
export type HandOffHint = VersionedValue & { readonly home: NodeId };

/** In every message that has it, `held` is the value being sent, with its version. */
export type QuorumMessage =
  /** Asks a replica for its value. A writer also uses it to find the highest version. */
  | { readonly kind: 'read'; readonly operation: OperationId }
  /** The response to `read`. */
  | { readonly kind: 'value'; readonly operation: OperationId; readonly held: VersionedValue }
  | {
      readonly kind: 'write';
      readonly operation: OperationId;
      readonly held: VersionedValue;
      /** The replica that the receiving fallback node is covering for, or `null` if the receiver is a replica. */
      readonly home: NodeId | null;
    }
  /** The response to `write`. Only a fallback node sets `home`, to the replica that it's covering for. */
  | { readonly kind: 'written'; readonly operation: OperationId; readonly home?: NodeId }
  /** A fallback node hands off a hint to its replica, and the replica confirms it. */
  | { readonly kind: 'handOff' | 'handedOff'; readonly held: VersionedValue };
/** `retry` makes a client resend its requests, and `handOff` makes a fallback node send its hints. */
type QuorumTimer = 'retry' | 'handOff';

export interface QuorumDurable {
  /** On a replica, its current value. On a client, the last value that it started to write. */
  readonly held: VersionedValue;
  /** Fallback node only: the values to hand off, sorted by `home`. */
  readonly hints: readonly HandOffHint[];
}
/** A client's operation in progress. */
export interface PendingQuorumOperation {
  readonly operation: OperationId;
  readonly request: RegisterRequest;
  /** `ask` reads from R replicas, and `store` writes to W replicas. An operation may need only one of the phases. */
  readonly phase: 'ask' | 'store';
  /** In the `ask` phase, the newest value received so far. In the `store` phase, the value being written. */
  readonly held: VersionedValue;
  /** The replicas that have responded in this phase, sorted. A fallback node counts as the replica it covers for. */
  readonly heard: readonly NodeId[];
}
export interface QuorumVolatile {
  /** Client only: its operation in progress, if any. */
  readonly open: PendingQuorumOperation | null;
}
export type QuorumRegister = Protocol<
  QuorumDurable,
  QuorumVolatile,
  QuorumMessage,
  QuorumTimer,
  RegisterRequest,
  RegisterResponse
>;

export const emptyVersionedValue: VersionedValue = { version: [0, 0], value: null };
/** Compares two values by version, oldest first. */
export const compareVersions = (a: VersionedValue, b: VersionedValue): number =>
  a.version[0] - b.version[0] || a.version[1] - b.version[1];
/** Whether `a` is newer than `b`. Without `b`, whether `a` is newer than the empty register. */
export const hasNewerVersion = (a: VersionedValue, b: VersionedValue = emptyVersionedValue): boolean =>
  compareVersions(a, b) > 0;
/** Returns the newer of two values, or `a` if their versions are equal. */
export const pickNewerValue = <Value extends VersionedValue>(a: Value, b: Value): Value =>
  hasNewerVersion(b, a) ? b : a;
