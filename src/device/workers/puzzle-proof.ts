/**
 * Determines whether the goal of a puzzle round is reachable, and describes the result. The search runs in slices, and
 * doesn't depend on threads or clocks.
 */
import type { Condition, PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { loadGame } from '#simulation/puzzles/load-game.ts';
import { describeMovePath, proveInSlices } from '#simulation/puzzles/prove.ts';
import { pathToGoalInSlices, type PathToGoal } from '#simulation/puzzles/path-to-goal.ts';
import type { SearchProgress } from '#simulation/simulator/search.ts';

export interface ProofRequest {
  readonly system: PuzzleSystem;
  readonly goal: Condition;
  /** The proof gives up after this many states. */
  readonly limit: number;
}

/** Asks whether a player can still reach the goal, and how. */
export interface PathRequest extends ProofRequest {
  /** The moves made so far. Only this kind of request has this field, so `runSearchRequest` tests for it. */
  readonly made: readonly number[];
}

/** The search couldn't start. `why` is a full sentence. */
interface StartFailure {
  readonly kind: 'failed';
  readonly why: string;
}
export type PathSearchResult = PathToGoal | StartFailure;

/** A search that either reached its limit or couldn't start. */
export type InconclusiveResult =
  | { readonly kind: 'unknown'; readonly states: number; readonly limit: number }
  | StartFailure;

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

/** Yields its progress after every `sliceSize` states that it expands. The caller can stop at any yield. */
export async function* proveRoundInSlices(
  { system, goal, limit }: ProofRequest,
  sliceSize?: number,
): AsyncGenerator<SearchProgress, RoundProofResult> {
  const gameResult = await loadGame(system);
  if (!gameResult.ok) return { kind: 'failed', why: `The puzzle cannot be set up: ${gameResult.error.reason}.` };
  const game = gameResult.value;
  const proof = yield* proveInSlices(game, goal, { limit, ...(sliceSize !== undefined && { slice: sliceSize }) });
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

/** Yields its progress in the same way as `proveRoundInSlices`. */
export async function* searchPathToGoal(
  { system, goal, limit, made }: PathRequest,
  sliceSize?: number,
): AsyncGenerator<SearchProgress, PathSearchResult> {
  const gameResult = await loadGame(system);
  if (!gameResult.ok) return { kind: 'failed', why: `The puzzle cannot be set up: ${gameResult.error.reason}.` };
  return yield* pathToGoalInSlices(gameResult.value, goal, made, {
    limit,
    ...(sliceSize !== undefined && { slice: sliceSize }),
  });
}
