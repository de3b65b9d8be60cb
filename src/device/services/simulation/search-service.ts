import type { SearchProgress } from '#simulation/simulator/search.ts';
import type { RoundProofResult, ProofRequest, PathSearchResult, PathRequest } from '#device/workers/puzzle-proof.ts';
import type { ProtocolSearchResult, ProtocolSearchRequest } from '#device/workers/protocol-search.ts';

export type { ProofRequest, PathRequest } from '#device/workers/puzzle-proof.ts';
export type { ProtocolSearchRequest } from '#device/workers/protocol-search.ts';

/** The caller has aborted the search. */
interface Stopped {
  readonly kind: 'stopped';
}
export type SearchOutcome = ProtocolSearchResult | Stopped;
export type ProofOutcome = RoundProofResult | Stopped;
export type PathOutcome = PathSearchResult | Stopped;

export interface SearchOptions {
  readonly onProgress: (progress: SearchProgress) => void;
  readonly signal: AbortSignal;
}

/** Runs long searches without blocking the page. All functions reject if the code for searches cannot be loaded. */
export interface SearchService {
  /** Whether a cluster can break one of its invariants. */
  readonly run: (question: ProtocolSearchRequest, options: SearchOptions) => Promise<SearchOutcome>;
  /** Whether the goal of a puzzle's round can be reached. */
  readonly prove: (question: ProofRequest, options: SearchOptions) => Promise<ProofOutcome>;
  /** Whether the player can still reach the goal from the present position, and how. */
  readonly findPath: (question: PathRequest, options: SearchOptions) => Promise<PathOutcome>;
}
