/**
 * Answers a player who asks whether the goal can still be reached: with a shortest path, or with the last
 * position from which there was one.
 */
import type { Condition } from '#content/puzzles/puzzle-system.ts';
import { lastState, replayAll } from '#simulation/simulator/replay.ts';
import type { SearchProgress } from '#simulation/simulator/search.ts';
import type { Game } from './game.ts';
import { proveInSlices, type ProofOptions } from './prove.ts';

export type PathToGoal =
  | {
      readonly kind: 'open';
      /** The moves of a shortest path from here. */
      readonly path: readonly number[];
    }
  | {
      readonly kind: 'lost';
      /** After how many of the moves made so far the goal could still be reached. */
      readonly openUntil: number;
    }
  | { readonly kind: 'unknown' };

/**
 * `made` are the moves that the player has made, on a round that can be solved. It yields its progress, and the caller may
 * stop at any yield.
 */
export function* pathToGoalInSlices(
  game: Game,
  goal: Condition,
  made: readonly number[],
  options: ProofOptions,
): Generator<SearchProgress, PathToGoal> {
  const proofAfter = (length: number) =>
    proveInSlices(startingAfter(game, made.slice(0, length)), goal, { ...options, withDigest: false });
  const proof = yield* proofAfter(made.length);
  if (proof.kind === 'unknown') return { kind: 'unknown' };
  if (proof.kind === 'possible') return { kind: 'open', path: proof.path };
  // Once the goal is out of reach, it stays so. That lets us halve the stretch in which it was lost.
  let openUntil = 0;
  let lostAt = made.length;
  while (lostAt - openUntil > 1) {
    const middle = Math.floor((openUntil + lostAt) / 2);
    const earlier = yield* proofAfter(middle);
    if (earlier.kind === 'unknown') return { kind: 'unknown' };
    if (earlier.kind === 'possible') openUntil = middle;
    else lostAt = middle;
  }
  return { kind: 'lost', openUntil };
}

/** The same game, but a search on it begins after some moves. */
function startingAfter(game: Game, made: readonly number[]): Game {
  const state = lastState(replayAll(game.system, made).replay);
  const init = (): unknown => state;
  return { ...game, system: { ...game.system, init }, searchSystem: { ...game.searchSystem, init } };
}
