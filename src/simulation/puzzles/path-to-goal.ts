/**
 * Works out whether the player can still reach the goal. The answer is either a shortest path, or the last position
 * from which the goal was reachable.
 */
import type { Condition } from '#content/puzzles/puzzle-system.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import type { SearchProgress } from '#simulation/simulator/search.ts';
import type { Game } from './game.ts';
import { proveInSlices, type ProofOptions } from './prove.ts';

export type PathToGoal =
  | {
      readonly kind: 'open';
      /** The moves of a shortest path from the current position. */
      readonly path: readonly number[];
    }
  | {
      readonly kind: 'lost';
      /** The goal was last reachable after this many of the player's moves. */
      readonly openUntil: number;
    }
  | { readonly kind: 'unknown' };

/**
 * Returns `open` if the goal is still reachable after `playedMoves`, `lost` if it isn't, and `unknown` if a search hits
 * its limit. The round must be solvable. The generator yields its progress, and the caller may stop at any yield.
 */
export function* pathToGoalInSlices(
  game: Game,
  goal: Condition,
  playedMoves: readonly number[],
  options: ProofOptions,
): Generator<SearchProgress, PathToGoal> {
  const proveAfter = (length: number) =>
    proveInSlices(withInitialMoves(game, playedMoves.slice(0, length)), goal, { ...options, withDigest: false });
  const proof = yield* proveAfter(playedMoves.length);
  if (proof.kind === 'unknown') return { kind: 'unknown' };
  if (proof.kind === 'possible') return { kind: 'open', path: proof.path };
  // Once the goal is unreachable it stays unreachable, so binary search can find the move that lost it.
  let openUntil = 0;
  let lostAt = playedMoves.length;
  while (lostAt - openUntil > 1) {
    const middle = Math.floor((openUntil + lostAt) / 2);
    const middleProof = yield* proveAfter(middle);
    if (middleProof.kind === 'unknown') return { kind: 'unknown' };
    if (middleProof.kind === 'possible') openUntil = middle;
    else lostAt = middle;
  }
  return { kind: 'lost', openUntil };
}

/** Returns a copy of the game whose initial state is the one after `playedMoves`. */
function withInitialMoves(game: Game, playedMoves: readonly number[]): Game {
  const state = lastState(replayAll(game.system, playedMoves).replay);
  const init = (): unknown => state;
  return { ...game, system: { ...game.system, init }, searchSystem: { ...game.searchSystem, init } };
}
