import { expect, test } from 'vitest';
import { listBoardMoves } from '#simulation/puzzles/board-moves.ts';
import type { Game } from '#simulation/puzzles/game.ts';

/** A game of which only the moves and their sentences matter. */
const gameOf = (sentences: readonly string[]): Game =>
  ({
    system: { moves: () => sentences.map((_, index) => index), apply: () => null },
    isWithin: () => true,
    describeMove: (_: unknown, step: number) => sentences[step],
    handles: (_: unknown, step: number) => [{ on: 'node', node: step, verb: sentences[step] }],
  }) as unknown as Game;

const said = (sentences: readonly string[]) => listBoardMoves(gameOf(sentences), null).map(({ sentence }) => sentence);

test('moves with the same description are numbered', () => {
  expect(said(['A’s read reaches B', 'A crashes', 'A’s read reaches B'])).toEqual([
    'A’s read reaches B (1 of 2)',
    'A crashes',
    'A’s read reaches B (2 of 2)',
  ]);
});

test('a move that breaks a limit of the puzzle is offered only if it reaches the goal', () => {
  const system = { moves: () => [0, 1, 2], apply: (_: unknown, step: number) => step };
  const game = {
    ...gameOf(['A ticks', 'A ticks too far', 'B ticks']),
    system,
    isWithin: (state: unknown) => state !== 1,
  };
  const offered = (isGoal?: (state: unknown) => boolean) =>
    listBoardMoves(game as unknown as Game, null, isGoal).map(({ sentence }) => sentence);
  expect(offered()).toEqual(['A ticks', 'B ticks']);
  expect(offered((state) => state === 1)).toEqual(['A ticks', 'A ticks too far', 'B ticks']);
});
