/**
 * Searches a game exhaustively, to find a round's shortest solution or prove that there isn't one. It also proves that
 * each trap (a strategy that looks promising) fails.
 */
import { assert } from '#base/assert.ts';
import type { Condition } from '#content/puzzles/puzzle-system.ts';
import type { PuzzleTrap } from '#content/puzzles/puzzle.ts';
import { findMoveIndexes, replayAll, lastState } from '#simulation/simulator/replay.ts';
import {
  searchInSlices,
  type ImpossibleResult,
  type SearchProgress,
  type UnknownResult,
} from '#simulation/simulator/search.ts';
import type { Game } from './game.ts';
import { compileCondition } from './game-condition.ts';
import { createMoveFilter } from './puzzle-restrictions.ts';

/** The maximum number of states in a proof. It's limited because the learner's device repeats the proof. */
export const MAX_PROOF_STATES = 50_000;

export type ProofResult =
  /**
   * `path` is a shortest solution. It gives each move as its index among the moves that were possible at that point.
   * `states` is how many states the search found.
   */
  | { readonly kind: 'possible'; readonly path: readonly number[]; readonly states: number }
  | ImpossibleResult
  | UnknownResult;

export interface ProofOptions {
  /** How many states the search may find before it gives up. */
  readonly limit: number;
  /** How many states are expanded between two progress reports. */
  readonly slice?: number;
  /**
   * Whether to compute a digest of all the states, which takes as long as the search itself. For `proveInSlices`, the
   * default is true.
   */
  readonly withDigest?: boolean;
}

/** Searches for the goal. It yields its progress, and the caller may stop at any yield. */
export function* proveInSlices(
  game: Game,
  goal: Condition,
  options: ProofOptions,
): Generator<SearchProgress, ProofResult> {
  return yield* searchGame(game, compileCondition(goal, game), { withDigest: true, ...options });
}

/** Searches for the goal using only the moves and states that one strategy allows. */
export function* proveTrapInSlices(
  game: Game,
  goal: Condition,
  { moves, without }: Pick<PuzzleTrap, 'moves' | 'without'>,
  options: ProofOptions,
): Generator<SearchProgress, ProofResult> {
  const isMoveAllowed = moves === undefined ? () => true : createMoveFilter(moves, game.listMoveNames);
  const isStateAvoided = without === undefined ? () => false : compileCondition(without, game);
  const isGoal = compileCondition(goal, game);
  // A strategy's `moves` may name a node that the search treats as interchangeable with others, so in that case search
  // the unreduced system.
  const gameToSearch = moves === undefined ? game : { ...game, searchSystem: game.system };
  return yield* searchGame(gameToSearch, (state) => isGoal(state) && !isStateAvoided(state), {
    ...options,
    // States that the strategy avoids are still found, but the search doesn't expand them.
    allow: (move, state) => isMoveAllowed(move) && !isStateAvoided(state),
  });
}

interface GameSearchOptions extends ProofOptions {
  readonly allow?: (move: unknown, state: unknown) => boolean;
}

function* searchGame(
  { system, searchSystem, representative }: Game,
  isGoal: (state: unknown) => boolean,
  options: GameSearchOptions,
): Generator<SearchProgress, ProofResult> {
  const result = yield* searchInSlices(searchSystem, isGoal, {
    ...options,
    ...(representative && { representative }),
  });
  if (result.kind !== 'found') return result;
  // The search may have dropped packets that make no difference. The real game keeps them, so look up each move's index
  // in the real game.
  const path = findMoveIndexes(system, result.path);
  assert(path, 'what was found can be played');
  return { kind: 'possible', path, states: result.states };
}

/** Whether a path of move indexes can be played and ends in a state that meets the goal. */
export function pathReachesGoal(game: Game, goal: Condition, path: readonly number[]): boolean {
  const replayResult = replayAll(game.system, path);
  return replayResult.ok && compileCondition(goal, game)(lastState(replayResult.replay));
}

/** Describes a path's moves as sentences, stopping at the first move that can't be played. */
export function describeMovePath(game: Game, path: readonly number[]): readonly string[] {
  const { states, moves } = replayAll(game.system, path).replay;
  return moves.map((move, index) => game.describeMove(states[index], move));
}
