import type { SearchProgress } from '#simulation/simulator/search.ts';
import type { RoundProofResult, ProofRequest, PathSearchResult, PathRequest } from '#device/workers/puzzle-proof.ts';
import type { ProtocolSearchResult, ProtocolSearchRequest } from '#device/workers/protocol-search.ts';

/** The caller has aborted the search. */
export interface StoppedOutcome {
  readonly kind: 'stopped';
}
export type SearchOutcome = ProtocolSearchResult | StoppedOutcome;
export type ProofOutcome = RoundProofResult | StoppedOutcome;
export type PathOutcome = PathSearchResult | StoppedOutcome;

export interface SearchOptions {
  readonly onProgress: (progress: SearchProgress) => void;
  readonly signal: AbortSignal;
}

/**
 * Runs long searches without blocking the page. If the worker fails, the outcome is `failed`, and if the code that
 * starts it can't be loaded, the function rejects.
 */
export interface SearchService {
  /** Checks whether a cluster can violate one of its invariants. */
  readonly run: (request: ProtocolSearchRequest, options: SearchOptions) => Promise<SearchOutcome>;
  /** Checks whether the goal of a puzzle round is reachable. */
  readonly prove: (request: ProofRequest, options: SearchOptions) => Promise<ProofOutcome>;
  /** Finds a path from the player's current position to the goal, if there still is one. */
  readonly findPath: (request: PathRequest, options: SearchOptions) => Promise<PathOutcome>;
}
