import type { MoveHandle } from '#simulation/simulator/board.ts';
import type { Game } from './game.ts';

/** A move that is possible now, and the things on the board on which it can be made. */
export interface BoardMove {
  /** The index of the move among all that are possible now. */
  readonly index: number;
  readonly sentence: string;
  readonly handles: readonly MoveHandle[];
}

/**
 * The moves that the board offers. A move that breaks a limit of the puzzle is left out, because no other move could
 * follow it, except if it reaches the goal. If several moves would have the same sentence, they are numbered in the
 * order of their messages.
 */
export function listBoardMoves(
  game: Game,
  state: unknown,
  isGoal: (state: unknown) => boolean = () => false,
): readonly BoardMove[] {
  const steps = game.system.moves(state);
  const sentences = steps.map((step) => game.describeMove(state, step));
  return steps.flatMap((step, index) => {
    const after = game.system.apply(state, step);
    if (!game.isWithin(after) && !isGoal(after)) return [];
    return { index, sentence: numbered(sentences, index), handles: game.handles(state, step) };
  });
}

function numbered(sentences: readonly string[], index: number): string {
  const sentence = sentences[index] ?? '';
  const alike = sentences.flatMap((each, index) => (each === sentence ? [index] : []));
  return alike.length < 2 ? sentence : `${sentence} (${alike.indexOf(index) + 1} of ${alike.length})`;
}
