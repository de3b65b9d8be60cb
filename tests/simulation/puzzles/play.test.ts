import { expect, test } from 'vitest';
import { beginPlay, follow, goBack, makeMove, sharedMoves, pathsBack, type Play } from '#simulation/puzzles/play.ts';
import type { System } from '#simulation/simulator/system.ts';

/** A system with the same three moves in every state. A state is the text of all moves that led to it. */
const system = {
  init: () => '',
  moves: () => ['a', 'b', 'c'],
  apply: (state: string, step: string) => state + step,
  key: (state: string) => state,
} as System<unknown, unknown>;

const played = (...indexes: readonly number[]) =>
  indexes.reduce((play, index) => makeMove(system, play, index), beginPlay(system));
const at = (play: Play) => play.replay.states.at(-1);
const undone = (play: Play) => goBack(play, play.replay.moves.length - 1);
const restarted = (play: Play) => goBack(play, 0);

test('if the player takes another path, the old one is kept, and the player can return to it', () => {
  const turned = makeMove(system, undone(played(0, 1, 2)), 0);
  expect(at(turned)).toBe('aba');
  expect(pathsBack(turned)).toEqual([[0, 1, 2]]);
  const back = follow(system, turned, [0, 1, 2]);
  expect(at(back)).toBe('abc');
  expect(pathsBack(back)).toEqual([[0, 1, 0]]);
});

test('after stepping back, the moves ahead are kept, and repeating the next one stays on the same path', () => {
  const back = undone(undone(played(0, 1, 2)));
  expect(pathsBack(back)).toEqual([[0, 1, 2]]);
  const on = makeMove(system, back, 1);
  expect(pathsBack(on)).toEqual([[0, 1, 2]]);
  expect(pathsBack(makeMove(system, on, 2))).toEqual([]);
});

test('the player can return to the old moves after a restart', () => {
  const again = makeMove(system, restarted(played(0, 1)), 2);
  expect(at(again)).toBe('c');
  expect(pathsBack(again)).toEqual([[0, 1]]);
});

test('a play can go on after the moves of an earlier one, which can be taken back too', () => {
  const play = beginPlay(system, [2, 2]);
  expect(at(play)).toBe('cc');
  expect(at(undone(play))).toBe('c');
  expect(at(restarted(makeMove(system, play, 0)))).toBe('');
});

test('only the six latest paths are kept', () => {
  let play = played(0, 0, 0, 0);
  for (let turn = 0; turn < 20; turn++) {
    play = restarted(play);
    for (const digit of [turn % 3, Math.floor(turn / 3) % 3, Math.floor(turn / 9), 1]) {
      play = makeMove(system, play, digit);
    }
  }
  expect(pathsBack(play)).toHaveLength(6);
});

test('two paths are compared by the number of moves that they share at the start', () => {
  expect(sharedMoves([0, 1, 2], [0, 1, 0])).toBe(2);
  expect(sharedMoves([0], [0, 1])).toBe(1);
  expect(sharedMoves([], [1])).toBe(0);
});

test('an impossible move changes nothing', () => {
  const play = played(0);
  expect(makeMove(system, play, 7)).toBe(play);
});
