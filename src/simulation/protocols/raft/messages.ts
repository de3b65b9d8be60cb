/** Raft's messages, and the state that servers and clients keep on disk and in memory. */
import type { NodeEffect, NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';

/**
 * `operation` identifies the client's request (§8). It's the only way to tell that two entries come from the same
 * request.
 */
export interface RaftLogEntry {
  readonly term: number;
  readonly value: string;
  readonly client: NodeId;
  readonly operation: OperationId;
}

/** The packet already identifies the sender, so the messages omit the paper's `candidateId` and `leaderId`. */
export type RaftMessage =
  | { readonly kind: 'RequestVote'; readonly term: number; readonly lastLogIndex: number; readonly lastLogTerm: number }
  | { readonly kind: 'Vote'; readonly term: number; readonly voteGranted: boolean }
  /** `term` is the term that the sender would campaign in, rather than its current term. */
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
   * On success, `matchIndex` is the index of the last entry that the request covered, which also tells the leader which
   * request the reply belongs to. It's 0 in a rejection.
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
/** `retry` is the client's timer. `lease` and `quorum` are only used with CheckQuorum. */
export type RaftTimer = 'election' | 'heartbeat' | 'retry' | 'lease' | 'quorum';
export type RaftEffect = NodeEffect<RaftMessage, RaftTimer, 'committed'>;

/** A server's persistent state. A client's disk stays empty. */
export interface RaftDurable {
  readonly currentTerm: number;
  readonly votedFor: NodeId | null;
  readonly log: readonly RaftLogEntry[];
}
/**
 * A server's volatile state. Every role has the same fields, and leaves the ones it doesn't need empty. The Pre-Vote
 * and CheckQuorum fields are omitted instead, because share links contain a digest of the state, and links that don't
 * use these options must stay valid.
 */
export interface ServerMemory {
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader';
  /** Candidate or pre-candidate only: the servers that have voted for it, sorted. */
  readonly votes: readonly NodeId[];
  /** Leader only: the index of the next entry to send to each server. Log indexes start at 1, as in the paper. */
  readonly nextIndex: readonly number[];
  /**
   * Leader only: the highest index at which each follower's log is known to match the leader's. The leader's own
   * element stays 0.
   */
  readonly matchIndex: readonly number[];
  /**
   * The candidate that the server voted for in this term. The disk has the same value, except with the broken rule
   * `votesAreNotSaved`.
   */
  readonly votedFor: NodeId | null;
  /** The index of the last entry that the server knows is committed, or 0 if there's none. */
  readonly commitIndex: number;
  /** Follower with Pre-Vote only: the current term's leader, once the follower has heard from it. */
  readonly leader?: NodeId | undefined;
  /** Follower with CheckQuorum only: whether it has heard from its leader within the minimum election timeout. */
  readonly hasLease?: true | undefined;
  /** Leader with CheckQuorum only: the followers that have responded since its last check, sorted. */
  readonly heardFrom?: readonly NodeId[] | undefined;
}
export interface ClientMemory {
  readonly role: 'client';
  /** The server that the client is trying, or that replied to its last request. */
  readonly server: NodeId;
  readonly pending: PendingRequest | null;
}
export interface PendingRequest {
  readonly operation: OperationId;
  readonly value: string;
}
export type RaftVolatile = ServerMemory | ClientMemory;
export type Raft = Protocol<RaftDurable, RaftVolatile, RaftMessage, RaftTimer, string, 'committed'>;
