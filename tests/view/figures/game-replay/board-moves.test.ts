import { expect, test } from 'vitest';
import { listBoardMoves } from '#simulation/puzzles/board-moves.ts';
import type { Game } from '#simulation/puzzles/game.ts';

/** Creates a stub game that has one move for each sentence. */
const createStubGame = (sentences: readonly string[]): Game =>
  ({
    system: { moves: () => sentences.map((_, index) => index), apply: () => null },
    isWithin: () => true,
    describeMove: (_: unknown, moveIndex: number) => sentences[moveIndex],
    listMoveHandles: (_: unknown, moveIndex: number) => [{ on: 'node', node: moveIndex, verb: sentences[moveIndex] }],
  }) as unknown as Game;

const listMoveSentences = (sentences: readonly string[]) =>
  listBoardMoves(createStubGame(sentences), null).map(({ sentence }) => sentence);

test('moves with the same description are numbered', () => {
  expect(listMoveSentences(['A’s read reaches B', 'A crashes', 'A’s read reaches B'])).toEqual([
    'A’s read reaches B (1 of 2)',
    'A crashes',
    'A’s read reaches B (2 of 2)',
  ]);
});

test('a move that exceeds one of the puzzle’s limits is only offered if it reaches the goal', () => {
  // Each move leads to the state with the same number, and state 1 is outside the limits.
  const system = { moves: () => [0, 1, 2], apply: (_: unknown, moveIndex: number) => moveIndex };
  const game = {
    ...createStubGame(['A ticks', 'A ticks too far', 'B ticks']),
    system,
    isWithin: (state: unknown) => state !== 1,
  };
  const listOfferedMoves = (isGoal?: (state: unknown) => boolean) =>
    listBoardMoves(game as unknown as Game, null, isGoal).map(({ sentence }) => sentence);
  expect(listOfferedMoves()).toEqual(['A ticks', 'B ticks']);
  expect(listOfferedMoves((state) => state === 1)).toEqual(['A ticks', 'A ticks too far', 'B ticks']);
});
