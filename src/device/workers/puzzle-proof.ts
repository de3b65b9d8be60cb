/** Determines whether the goal of a puzzle round is reachable, and describes the result. */
import type { Condition, PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { loadGame } from '#simulation/puzzles/load-game.ts';
import { describeMovePath, proveInSlices } from '#simulation/puzzles/prove.ts';
import { pathToGoalInSlices, type PathToGoal } from '#simulation/puzzles/path-to-goal.ts';
import type { SearchProgress } from '#simulation/simulator/search.ts';
import { type Reporter, runWithReports } from './serve-tasks.ts';

export interface ProofRequest {
  readonly system: PuzzleSystem;
  readonly goal: Condition;
  /** The proof gives up after this many states. */
  readonly limit: number;
}

/** Asks whether a player can still reach the goal, and how. */
export interface PathRequest extends ProofRequest {
  /** The moves made so far. */
  readonly made: readonly number[];
}

/** The search couldn't run. `why` is a full sentence. */
export interface SearchFailure {
  readonly kind: 'failed';
  readonly why: string;
}
export type PathSearchResult = PathToGoal | SearchFailure;

/** A search that either reached its limit or couldn't run. */
export type InconclusiveResult =
  | { readonly kind: 'unknown'; readonly states: number; readonly limit: number }
  | SearchFailure;

export type RoundProofResult =
  | {
      readonly kind: 'possible';
      /** The moves of a shortest solution, as sentences. */
      readonly moves: readonly string[];
      readonly states: number;
    }
  | {
      readonly kind: 'impossible';
      readonly states: number;
      readonly depth: number;
      readonly digest: string;
      readonly bounds: readonly string[];
    }
  | InconclusiveResult;

export async function searchRound(
  { system, goal, limit }: ProofRequest,
  page: Reporter<SearchProgress>,
): Promise<RoundProofResult> {
  const gameResult = await loadGame(system);
  if (!gameResult.ok) return { kind: 'failed', why: `The puzzle cannot be set up: ${gameResult.error.reason}.` };
  const game = gameResult.value;
  const proof = runWithReports(proveInSlices(game, goal, { limit }), page);
  switch (proof.kind) {
    case 'possible':
      return { kind: 'possible', moves: describeMovePath(game, proof.path), states: proof.states };
    case 'impossible': {
      const { states, depth, digest = '' } = proof;
      return { kind: 'impossible', states, depth, digest, bounds: game.bounds };
    }
    case 'unknown':
      return { kind: 'unknown', states: proof.states, limit };
  }
}

export async function searchPathToGoal(
  { system, goal, limit, made }: PathRequest,
  page: Reporter<SearchProgress>,
): Promise<PathSearchResult> {
  const gameResult = await loadGame(system);
  if (!gameResult.ok) return { kind: 'failed', why: `The puzzle cannot be set up: ${gameResult.error.reason}.` };
  return runWithReports(pathToGoalInSlices(gameResult.value, goal, made, { limit }), page);
}
