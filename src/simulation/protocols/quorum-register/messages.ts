/**
 * What clients, replicas and stand-ins send to each other, and what each of them keeps. The version of a value decides
 * which of two values is newer.
 */
import type { RegisterRequest, RegisterResponse } from '#simulation/protocols/kit/families/register-history.ts';
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';

/** The larger version wins: first by number, then by client. */
type Version = readonly [number: number, client: NodeId];
export interface VersionedValue {
  readonly version: Version;
  readonly value: string | null;
}
/** A value that a stand-in keeps for the replica `home`, until it can hand the value over. */
export type HandOffHint = VersionedValue & { readonly home: NodeId };

/**
 * A writer that only wants to know the largest version sends a `read` too. If a message goes to a stand-in or comes
 * from one, `home` is the replica for which it stands in.
 */
export type QuorumMessage =
  | { readonly kind: 'read'; readonly operation: OperationId }
  | { readonly kind: 'value'; readonly operation: OperationId; readonly held: VersionedValue }
  | {
      readonly kind: 'write';
      readonly operation: OperationId;
      readonly held: VersionedValue;
      readonly home: NodeId | null;
    }
  | { readonly kind: 'written'; readonly operation: OperationId; readonly home?: NodeId }
  | { readonly kind: 'handOff' | 'handedOff'; readonly held: VersionedValue };
type QuorumTimer = 'retry' | 'handOff';

export interface QuorumDurable {
  /** At a replica: its value. At a client: the last value it wrote. */
  readonly held: VersionedValue;
  /** At a stand-in: values to hand over, sorted by the replica they belong to. */
  readonly hints: readonly HandOffHint[];
}
/** A client's open operation. */
export interface PendingQuorumOperation {
  readonly operation: OperationId;
  readonly request: RegisterRequest;
  readonly phase: 'ask' | 'store';
  /** In the first phase, the newest value the client was told. In the second phase, the value that it stores. */
  readonly held: VersionedValue;
  readonly heard: readonly NodeId[];
}
export interface QuorumVolatile {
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
export const compareVersions = (one: VersionedValue, other: VersionedValue): number =>
  one.version[0] - other.version[0] || one.version[1] - other.version[1];
export const hasNewerVersion = (one: VersionedValue, other: VersionedValue = emptyVersionedValue): boolean =>
  compareVersions(one, other) > 0;
/** The newer of two values, or `one` if both have the same version. */
export const pickNewerValue = <Kept extends VersionedValue>(one: Kept, other: Kept): Kept =>
  hasNewerVersion(other, one) ? other : one;
