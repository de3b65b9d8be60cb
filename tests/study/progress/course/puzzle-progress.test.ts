import { expect, test } from 'vitest';
import { REPAIR_ROUND_ID } from '#content/puzzles/repair.ts';
import { computePuzzleProgress } from '#study/progress/course/puzzle-progress.ts';
import { fixturePuzzle } from '#tests/support/fixture-puzzle.ts';

test('a solved puzzle stays solved when it gains an optional round', () => {
  const solved = { prediction: null, open: null, solves: [], isSolved: true };
  const rows = [{ puzzle: fixturePuzzle.id, rounds: { old: solved }, cards: [], lastAt: 0 }];
  const old = { id: 'old', ask: '' };
  const added = { id: 'added', ask: '' };
  expect(computePuzzleProgress({ ...fixturePuzzle, rounds: [old, added] }, rows).isSolved).toBe(false);
  expect(
    computePuzzleProgress({ ...fixturePuzzle, rounds: [old, { ...added, isOptional: true }] }, rows),
  ).toMatchObject({
    rounds: [true, false],
    isSolved: true,
  });
});

const oneRound = { ...fixturePuzzle, rounds: [{ id: 'old', ask: '' }] };
const withOptionalRepair = { ...oneRound, hasRepair: true, isRepairOptional: true } as const;
const havingSolved = (...ids: readonly string[]) => {
  const solved = { prediction: null, open: null, solves: [], isSolved: true };
  const rounds = Object.fromEntries(ids.map((id) => [id, solved]));
  return [{ puzzle: fixturePuzzle.id, rounds, cards: [], lastAt: 0 }];
};

test('a solved puzzle stays solved when it gains an optional repair', () => {
  const rows = havingSolved('old');
  expect(computePuzzleProgress({ ...oneRound, hasRepair: true }, rows).isSolved).toBe(false);
  expect(computePuzzleProgress(withOptionalRepair, rows)).toMatchObject({ rounds: [true, false], isSolved: true });
});

test('a solved repair replaces no round, whether this version knows the repair or not', () => {
  const rows = havingSolved(REPAIR_ROUND_ID);
  expect(computePuzzleProgress(withOptionalRepair, rows)).toMatchObject({ rounds: [false, true], isSolved: false });
  expect(computePuzzleProgress(oneRound, rows)).toMatchObject({ rounds: [false], isSolved: false });
});

test.each(['old', 'new'])('a round that stands in for a released one is solved by solving the %s one', (id) => {
  const puzzle = { ...fixturePuzzle, rounds: [{ id: 'new', ask: '', replaces: 'old' }] };
  expect(computePuzzleProgress(puzzle, havingSolved(id))).toMatchObject({ rounds: [true], isSolved: true });
});
