/** What Paxos nodes send to each other, and what each of them keeps on its disk and in its memory. */
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';

export interface Proposal {
  readonly ballot: number;
  readonly value: string;
}
/**
 * In a rejection, `promised` is the higher ballot that the acceptor has promised. Lamport calls sending it an
 * optimization (§2.2).
 */
export type PaxosMessage =
  | { readonly kind: 'Prepare'; readonly ballot: number }
  | { readonly kind: 'Promise'; readonly ballot: number; readonly accepted: Proposal | null }
  | { readonly kind: 'Accept'; readonly ballot: number; readonly value: string }
  | { readonly kind: 'Accepted'; readonly ballot: number }
  | { readonly kind: 'Reject'; readonly ballot: number; readonly promised: number }
  | { readonly kind: 'Propose' | 'Chosen'; readonly value: string };

export interface PaxosDurable {
  /** At the acceptor: the highest ballot it has promised, or 0 for none. */
  readonly promised: number;
  /** At the acceptor: the last proposal that it has accepted. */
  readonly accepted: Proposal | null;
  /**
   * Every proposal that it has accepted, by ballot. The protocol never reads this; it is there for checks and diagrams.
   */
  readonly votes: readonly Proposal[];
  /** At the proposer: its last ballot. */
  readonly ballot: number;
  /** How many ballots the proposer has begun. The protocol never reads this. */
  readonly begun: number;
  /** At the proposer: the value that it wants to propose. `operation` is `null` if another node forwarded the value. */
  readonly wants: { readonly operation: OperationId | null; readonly value: string } | null;
  /** Whether the node knows that it has lost its disk, and therefore neither promises nor accepts. */
  readonly isSittingOut?: true;
}
export interface PaxosVolatile {
  readonly phase: 'idle' | 'preparing' | 'accepting' | 'rejected';
  /** At the proposer: the acceptors that have promised or accepted in this phase, sorted. */
  readonly answers: readonly NodeId[];
  /** At the proposer: while it is preparing, the newest proposal that any promise reported, and later its own one. */
  readonly proposal: Proposal | null;
  /** At the learner: the chosen value, if it knows it. */
  readonly chosen: string | null;
  /** If acceptors forget their promises in a crash, the promise is kept here instead of on the disk. */
  readonly promised?: number;
}
export type Paxos = Protocol<PaxosDurable, PaxosVolatile, PaxosMessage, 'retry' | 'disk', string, string>;
