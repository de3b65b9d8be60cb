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

/** A system with the same three moves in every state. A state is the text of all moves that led to it. */
const system = {
  init: () => '',
  moves: () => ['a', 'b', 'c'],
  apply: (state: string, step: string) => state + step,
  key: (state: string) => state,
} as System<unknown, unknown>;

const played = (...indexes: readonly number[]) =>
  indexes.reduce((play, index) => playMove(system, play, index), startPlay(system));
const at = (play: PlayState) => play.replay.states.at(-1);
const undone = (play: PlayState) => rewindPlay(play, play.replay.moves.length - 1);
const restarted = (play: PlayState) => rewindPlay(play, 0);

test('if the player takes another path, the old one is kept, and the player can return to it', () => {
  const turned = playMove(system, undone(played(0, 1, 2)), 0);
  expect(at(turned)).toBe('aba');
  expect(listAlternativePaths(turned)).toEqual([[0, 1, 2]]);
  const back = followPath(system, turned, [0, 1, 2]);
  expect(at(back)).toBe('abc');
  expect(listAlternativePaths(back)).toEqual([[0, 1, 0]]);
});

test('after stepping back, the moves ahead are kept, and repeating the next one stays on the same path', () => {
  const back = undone(undone(played(0, 1, 2)));
  expect(listAlternativePaths(back)).toEqual([[0, 1, 2]]);
  const on = playMove(system, back, 1);
  expect(listAlternativePaths(on)).toEqual([[0, 1, 2]]);
  expect(listAlternativePaths(playMove(system, on, 2))).toEqual([]);
});

test('the player can return to the old moves after a restart', () => {
  const again = playMove(system, restarted(played(0, 1)), 2);
  expect(at(again)).toBe('c');
  expect(listAlternativePaths(again)).toEqual([[0, 1]]);
});

test('a play can go on after the moves of an earlier one, which can be taken back too', () => {
  const play = startPlay(system, [2, 2]);
  expect(at(play)).toBe('cc');
  expect(at(undone(play))).toBe('c');
  expect(at(restarted(playMove(system, play, 0)))).toBe('');
});

test('only the six latest paths are kept', () => {
  let play = played(0, 0, 0, 0);
  for (let turn = 0; turn < 20; turn++) {
    play = restarted(play);
    for (const digit of [turn % 3, Math.floor(turn / 3) % 3, Math.floor(turn / 9), 1]) {
      play = playMove(system, play, digit);
    }
  }
  expect(listAlternativePaths(play)).toHaveLength(6);
});

test('two paths are compared by the number of moves that they share at the start', () => {
  expect(commonPrefixLength([0, 1, 2], [0, 1, 0])).toBe(2);
  expect(commonPrefixLength([0], [0, 1])).toBe(1);
  expect(commonPrefixLength([], [1])).toBe(0);
});

test('an impossible move changes nothing', () => {
  const play = played(0);
  expect(playMove(system, play, 7)).toBe(play);
});
