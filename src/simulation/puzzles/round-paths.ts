import type { Round } from '#content/puzzles/puzzle.ts';
import type { Game } from './game.ts';

/** Returns the indexes of the moves that have already been made when a round opens. */
export const resolveOpeningPath = (game: Game, { start = [] }: Pick<Round, 'start'>): readonly number[] =>
  resolveSentences(game, start);

/**
 * Returns the path of the round's example attempt (`nearMiss`), including the opening moves. The player sees it when
 * they claim that the round is impossible.
 */
export const resolveNearMissPath = (game: Game, { start = [], nearMiss = [] }: Round): readonly number[] =>
  resolveSentences(game, [...start, ...nearMiss]);

/** Converts move sentences to move indexes, stopping at the first sentence that matches no possible move. */
function resolveSentences(game: Game, sentences: readonly string[]): readonly number[] {
  const path: number[] = [];
  let state = game.system.init();
  for (const sentence of sentences) {
    const currentState = state;
    const moves = game.system.moves(currentState);
    const index = moves.findIndex((move) => game.describeMove(currentState, move) === sentence);
    if (index < 0) break;
    path.push(index);
    state = game.system.apply(currentState, moves[index]);
  }
  return path;
}
