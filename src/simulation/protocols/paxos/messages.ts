/**
 * The messages that Paxos nodes exchange, and each node's durable and volatile state. A ballot is a numbered attempt to
 * get a value chosen.
 */
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';

export interface Proposal {
  readonly ballot: number;
  readonly value: string;
}
/**
 * In `Reject`, `promised` is the higher ballot that the acceptor has promised. Lamport describes sending a rejection as
 * an optimisation (§2.2).
 */
export type PaxosMessage =
  | { readonly kind: 'Prepare'; readonly ballot: number }
  | { readonly kind: 'Promise'; readonly ballot: number; readonly accepted: Proposal | null }
  | { readonly kind: 'Accept'; readonly ballot: number; readonly value: string }
  | { readonly kind: 'Accepted'; readonly ballot: number }
  | { readonly kind: 'Reject'; readonly ballot: number; readonly promised: number }
  | { readonly kind: 'Propose' | 'Chosen'; readonly value: string };

export interface PaxosDurable {
  /** As acceptor: the highest ballot that it has promised, or 0 if there isn't one. */
  readonly promised: number;
  /** As acceptor: the last proposal that it accepted. */
  readonly accepted: Proposal | null;
  /**
   * Every proposal that the node has accepted, sorted by ballot. It's only for checks and diagrams, and never affects
   * the protocol's behaviour.
   */
  readonly votes: readonly Proposal[];
  /** As proposer: its latest ballot or, after a rejection, the higher ballot that the acceptor had promised. */
  readonly ballot: number;
  /** How many ballots the proposer has started. This never affects the protocol's behaviour. */
  readonly begun: number;
  /** As proposer: the value that it wants to propose. `operation` is `null` if another node forwarded the value. */
  readonly wants: { readonly operation: OperationId | null; readonly value: string } | null;
  /** Whether the node knows that it has lost its disk, and therefore neither promises nor accepts. */
  readonly isSittingOut?: true;
}
export interface PaxosVolatile {
  /**
   * As proposer: `preparing` is phase 1, `accepting` is phase 2, and `rejected` waits to retry with a higher ballot.
   */
  readonly phase: 'idle' | 'preparing' | 'accepting' | 'rejected';
  /** As proposer: the acceptors that have promised or accepted in the current phase, sorted. */
  readonly answers: readonly NodeId[];
  /**
   * As proposer: while preparing, the highest-ballot proposal reported in any promise. After that, its own proposal.
   */
  readonly proposal: Proposal | null;
  /** As learner: the chosen value, or `null` if the node doesn't know it yet. */
  readonly chosen: string | null;
  /** If acceptors forget their promises in a crash, the promised ballot is kept here instead of on disk. */
  readonly promised?: number;
}
/**
 * A request is the value to propose, and its response is the chosen value. Only `withLostDisk` sets the `disk` timer.
 */
export type Paxos = Protocol<PaxosDurable, PaxosVolatile, PaxosMessage, 'retry' | 'disk', string, string>;
