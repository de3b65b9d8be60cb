/**
 * What the servers and clients of a Raft cluster send to each other, and what each of them keeps on its disk and in its
 * memory.
 */
import type { NodeEffect, NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';

/** `operation` identifies a client's request (§8). Nothing else shows that two entries come from the same request. */
export interface RaftLogEntry {
  readonly term: number;
  readonly value: string;
  readonly client: NodeId;
  readonly operation: OperationId;
}

/** The packet already names the sender, so the messages have no `candidateId` and no `leaderId`. */
export type RaftMessage =
  | { readonly kind: 'RequestVote'; readonly term: number; readonly lastLogIndex: number; readonly lastLogTerm: number }
  | { readonly kind: 'Vote'; readonly term: number; readonly voteGranted: boolean }
  /** `term` is the one that the sender would stand in, and not its own. */
  | { readonly kind: 'PreVote'; readonly term: number; readonly lastLogIndex: number; readonly lastLogTerm: number }
  | { readonly kind: 'PreVoteReply'; readonly term: number; readonly voteGranted: boolean }
  | {
      readonly kind: 'AppendEntries';
      readonly term: number;
      readonly prevLogIndex: number;
      readonly prevLogTerm: number;
      readonly entries: readonly RaftLogEntry[];
      readonly leaderCommit: number;
    }
  /**
   * `matchIndex` says up to which index the follower's log is known to match the leader's. It also shows which request
   * this reply belongs to.
   */
  | {
      readonly kind: 'AppendEntriesReply';
      readonly term: number;
      readonly success: boolean;
      readonly matchIndex: number;
    }
  | { readonly kind: 'ClientRequest'; readonly operation: OperationId; readonly value: string }
  | { readonly kind: 'ClientReply'; readonly operation: OperationId };
export type RaftMessageOfKind<Kind> = Extract<RaftMessage, { readonly kind: Kind }>;
export type RaftTimer = 'election' | 'heartbeat' | 'retry' | 'lease' | 'quorum';
export type RaftEffect = NodeEffect<RaftMessage, RaftTimer, 'committed'>;

/** What a server has on its disk. A client's disk stays empty. */
export interface RaftDurable {
  readonly currentTerm: number;
  readonly votedFor: NodeId | null;
  readonly log: readonly RaftLogEntry[];
}
/**
 * The memory has the same fields in every role. Those that a role does not need are empty. The fields of Pre-Vote and
 * CheckQuorum are absent instead, because links hold a digest of the state, and must stay good without these options.
 */
export interface ServerMemory {
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader';
  /** At a candidate: the servers that voted for it, sorted. */
  readonly votes: readonly NodeId[];
  /** At a leader: for each server, the index of the next entry to send to it. */
  readonly nextIndex: readonly number[];
  /** At a leader: for each server, up to which index its log is known to match the leader's. */
  readonly matchIndex: readonly number[];
  /**
   * Whom the server voted for in this term. The disk has the same value, unless the rule that votes are saved is
   * switched off.
   */
  readonly votedFor: NodeId | null;
  readonly commitIndex: number;
  /** With Pre-Vote, at a follower: the leader of its term, once it has heard from it. */
  readonly leader?: NodeId | undefined;
  /** With CheckQuorum, at a follower: whether it has heard from its leader within the shortest election timeout. */
  readonly hasLease?: true | undefined;
  /** With CheckQuorum, at a leader: the servers that have answered since its last check, sorted. */
  readonly heardFrom?: readonly NodeId[] | undefined;
}
export interface ClientMemory {
  readonly role: 'client';
  readonly server: NodeId;
  readonly pending: PendingRequest | null;
}
export interface PendingRequest {
  readonly operation: OperationId;
  readonly value: string;
}
export type RaftVolatile = ServerMemory | ClientMemory;
export type Raft = Protocol<RaftDurable, RaftVolatile, RaftMessage, RaftTimer, string, 'committed'>;
