/**
 * Finds out whether the goal of a puzzle's round can be reached, and says so in words. It works in slices, and knows
 * nothing about threads or clocks.
 */
import type { Condition, PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import { loadGame } from '#simulation/puzzles/load-game.ts';
import { describeMovePath, proveInSlices } from '#simulation/puzzles/prove.ts';
import { pathToGoalInSlices, type PathToGoal } from '#simulation/puzzles/path-to-goal.ts';
import type { SearchProgress } from '#simulation/simulator/search.ts';

export interface ProofRequest {
  readonly system: PuzzleSystem;
  readonly goal: Condition;
  /** The number of states after which the proof gives up. */
  readonly limit: number;
}

/** Whether a player can still reach the goal, and how. */
export interface PathRequest extends ProofRequest {
  /** The moves made so far. */
  readonly made: readonly number[];
}

/** The search could not start. `why` is a sentence. */
interface NotStarted {
  readonly kind: 'failed';
  readonly why: string;
}
export type PathSearchResult = PathToGoal | NotStarted;

/** Why there is no answer. */
export type InconclusiveResult =
  | { readonly kind: 'unknown'; readonly states: number; readonly limit: number }
  | NotStarted;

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

/** Yields its progress each time it has expanded `slice` states. The caller can stop at any yield. */
export async function* proveRoundInSlices(
  { system, goal, limit }: ProofRequest,
  slice?: number,
): AsyncGenerator<SearchProgress, RoundProofResult> {
  const loaded = await loadGame(system);
  if (!loaded.ok) return { kind: 'failed', why: `The puzzle cannot be set up: ${loaded.error.reason}.` };
  const game = loaded.value;
  const proof = yield* proveInSlices(game, goal, { limit, ...(slice !== undefined && { slice }) });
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

/** Yields its progress like `provingRound`. */
export async function* searchPathToGoal(
  { system, goal, limit, made }: PathRequest,
  slice?: number,
): AsyncGenerator<SearchProgress, PathSearchResult> {
  const loaded = await loadGame(system);
  if (!loaded.ok) return { kind: 'failed', why: `The puzzle cannot be set up: ${loaded.error.reason}.` };
  return yield* pathToGoalInSlices(loaded.value, goal, made, { limit, ...(slice !== undefined && { slice }) });
}
