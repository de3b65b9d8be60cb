import type { MoveHandle } from '#simulation/simulator/board.ts';
import type { Game } from './game.ts';

/** A move that's currently possible, and the places on the board where the player can make it. */
export interface BoardMove {
  readonly kind: 'move';
  /** The move's index among all the currently possible moves. */
  readonly index: number;
  readonly sentence: string;
  readonly handles: readonly MoveHandle[];
}

/**
 * Lists the moves that the board offers. A move that exceeds the puzzle's limits is omitted unless it reaches the goal,
 * because no move could follow it. Moves with the same sentence get a suffix such as "(1 of 2)".
 */
export function listBoardMoves(
  game: Game,
  state: unknown,
  isGoal: (state: unknown) => boolean = () => false,
): readonly BoardMove[] {
  const moves = game.system.moves(state);
  const sentences = moves.map((move) => game.describeMove(state, move));
  return moves.flatMap((move, index) => {
    const nextState = game.system.apply(state, move);
    if (!game.isWithin(nextState) && !isGoal(nextState)) return [];
    const sentence = numberIfDuplicate(sentences, index);
    return { kind: 'move', index, sentence, handles: game.listMoveHandles(state, move) };
  });
}

function numberIfDuplicate(sentences: readonly string[], index: number): string {
  const sentence = sentences[index] ?? '';
  const duplicateIndexes = sentences.flatMap((otherSentence, otherIndex) =>
    otherSentence === sentence ? [otherIndex] : [],
  );
  return duplicateIndexes.length < 2
    ? sentence
    : `${sentence} (${duplicateIndexes.indexOf(index) + 1} of ${duplicateIndexes.length})`;
}
