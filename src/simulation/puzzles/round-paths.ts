import type { Round } from '#content/puzzles/puzzle.ts';
import type { Game } from './game.ts';

/** The moves that are already made when a round opens, as indexes. */
export const resolveOpeningPath = (game: Game, { start = [] }: Pick<Round, 'start'>): readonly number[] =>
  pathSaying(game, start);

/** The good try that a claim shows, from the very first move on. */
export const resolveNearMissPath = (game: Game, { start = [], nearMiss = [] }: Round): readonly number[] =>
  pathSaying(game, [...start, ...nearMiss]);

/** It stops at a sentence that names no possible move. */
function pathSaying(game: Game, sentences: readonly string[]): readonly number[] {
  const path: number[] = [];
  let state = game.system.init();
  for (const sentence of sentences) {
    const before = state;
    const steps = game.system.moves(before);
    const index = steps.findIndex((step) => game.describeMove(before, step) === sentence);
    if (index < 0) break;
    path.push(index);
    state = game.system.apply(before, steps[index]);
  }
  return path;
}
