import type { SearchProgress } from '#simulation/simulator/search.ts';
import type { ProofAnswer, ProofQuestion, PathAnswer, PathQuestion } from '#device/workers/puzzle-proof.ts';
import type { SearchAnswer, SearchQuestion } from '#device/workers/protocol-search.ts';

export type { ProofQuestion, PathQuestion } from '#device/workers/puzzle-proof.ts';
export type { SearchQuestion } from '#device/workers/protocol-search.ts';

/** The caller has aborted the search. */
interface Stopped {
  readonly kind: 'stopped';
}
export type SearchOutcome = SearchAnswer | Stopped;
export type ProofOutcome = ProofAnswer | Stopped;
export type PathOutcome = PathAnswer | Stopped;

export interface SearchOptions {
  readonly onProgress: (progress: SearchProgress) => void;
  readonly signal: AbortSignal;
}

/** Runs long searches without blocking the page. All functions reject if the code for searches cannot be loaded. */
export interface SearchService {
  /** Whether a cluster can break one of its invariants. */
  readonly run: (question: SearchQuestion, options: SearchOptions) => Promise<SearchOutcome>;
  /** Whether the goal of a puzzle's round can be reached. */
  readonly prove: (question: ProofQuestion, options: SearchOptions) => Promise<ProofOutcome>;
  /** Whether the player can still reach the goal from the present position, and how. */
  readonly findPath: (question: PathQuestion, options: SearchOptions) => Promise<PathOutcome>;
}
