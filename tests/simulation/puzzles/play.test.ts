import { expect, test } from 'vitest';
import {
  startPlay,
  followPath,
  rewindPlay,
  playMove,
  commonPrefixLength,
  listAlternativePaths,
  type PlayState,
} from '#simulation/puzzles/play.ts';
import type { System } from '#simulation/simulator/system.ts';

/** A system with the same three moves in every state. A state is the concatenation of the moves that led to it. */
const system = {
  init: () => '',
  moves: () => ['a', 'b', 'c'],
  apply: (state: string, move: string) => state + move,
  key: (state: string) => state,
} as System<unknown, unknown>;

const playMoves = (...indexes: readonly number[]) =>
  indexes.reduce((play, index) => playMove(system, play, index), startPlay(system));
const getState = (play: PlayState) => play.replay.states.at(-1);
const undo = (play: PlayState) => rewindPlay(play, play.replay.moves.length - 1);
const restart = (play: PlayState) => rewindPlay(play, 0);

test('if the player takes another path, the old one is kept, and the player can return to it', () => {
  const branchedPlay = playMove(system, undo(playMoves(0, 1, 2)), 0);
  expect(getState(branchedPlay)).toBe('aba');
  expect(listAlternativePaths(branchedPlay)).toEqual([[0, 1, 2]]);
  const returnedPlay = followPath(system, branchedPlay, [0, 1, 2]);
  expect(getState(returnedPlay)).toBe('abc');
  expect(listAlternativePaths(returnedPlay)).toEqual([[0, 1, 0]]);
});

test('after stepping back, the moves ahead are kept, and repeating the next one stays on the same path', () => {
  const rewoundPlay = undo(undo(playMoves(0, 1, 2)));
  expect(listAlternativePaths(rewoundPlay)).toEqual([[0, 1, 2]]);
  const continuedPlay = playMove(system, rewoundPlay, 1);
  expect(listAlternativePaths(continuedPlay)).toEqual([[0, 1, 2]]);
  expect(listAlternativePaths(playMove(system, continuedPlay, 2))).toEqual([]);
});

test('the player can return to the old moves after a restart', () => {
  const restartedPlay = playMove(system, restart(playMoves(0, 1)), 2);
  expect(getState(restartedPlay)).toBe('c');
  expect(listAlternativePaths(restartedPlay)).toEqual([[0, 1]]);
});

test('a play can resume from saved moves, which can be undone too', () => {
  const play = startPlay(system, [2, 2]);
  expect(getState(play)).toBe('cc');
  expect(getState(undo(play))).toBe('c');
  expect(getState(restart(playMove(system, play, 0)))).toBe('');
});

test('only six alternative paths are kept', () => {
  let play = playMoves(0, 0, 0, 0);
  for (let turn = 0; turn < 20; turn++) {
    play = restart(play);
    // The first three moves are the turn's digits in base 3, so every turn takes a different path.
    for (const digit of [turn % 3, Math.floor(turn / 3) % 3, Math.floor(turn / 9), 1]) {
      play = playMove(system, play, digit);
    }
  }
  expect(listAlternativePaths(play)).toHaveLength(6);
});

test('commonPrefixLength counts the moves that two paths share at the start', () => {
  expect(commonPrefixLength([0, 1, 2], [0, 1, 0])).toBe(2);
  expect(commonPrefixLength([0], [0, 1])).toBe(1);
  expect(commonPrefixLength([], [1])).toBe(0);
});

test('an impossible move changes nothing', () => {
  const play = playMoves(0);
  expect(playMove(system, play, 7)).toBe(play);
});
