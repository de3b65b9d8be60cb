import { expect, test } from 'vitest';
import { REPAIR_ROUND_ID } from '#content/puzzles/repair.ts';
import { computePuzzleProgress } from '#study/progress/course/puzzle-progress.ts';
import { fixturePuzzle } from '#tests/support/fixture-puzzle.ts';

test('a solved puzzle stays solved when it gains an optional round', () => {
  const solvedRound = { prediction: null, open: null, solves: [], isSolved: true };
  const rows = [{ puzzle: fixturePuzzle.id, rounds: { old: solvedRound }, cards: [], lastAt: 0 }];
  const oldRound = { id: 'old', ask: '' };
  const newRound = { id: 'added', ask: '' };
  expect(computePuzzleProgress({ ...fixturePuzzle, rounds: [oldRound, newRound] }, rows).isSolved).toBe(false);
  expect(
    computePuzzleProgress({ ...fixturePuzzle, rounds: [oldRound, { ...newRound, isOptional: true }] }, rows),
  ).toMatchObject({
    rounds: [true, false],
    isSolved: true,
  });
});

const oneRoundPuzzle = { ...fixturePuzzle, rounds: [{ id: 'old', ask: '' }] };
const puzzleWithOptionalRepair = { ...oneRoundPuzzle, hasRepair: true, isRepairOptional: true } as const;
const buildSolvedRows = (...ids: readonly string[]) => {
  const solvedRound = { prediction: null, open: null, solves: [], isSolved: true };
  const rounds = Object.fromEntries(ids.map((id) => [id, solvedRound]));
  return [{ puzzle: fixturePuzzle.id, rounds, cards: [], lastAt: 0 }];
};

test('a solved puzzle stays solved when it gains an optional repair', () => {
  const rows = buildSolvedRows('old');
  expect(computePuzzleProgress({ ...oneRoundPuzzle, hasRepair: true }, rows).isSolved).toBe(false);
  expect(computePuzzleProgress(puzzleWithOptionalRepair, rows)).toMatchObject({
    rounds: [true, false],
    isSolved: true,
  });
});

test('a solved repair doesn’t count as any other round, whether or not this version knows about the repair', () => {
  const rows = buildSolvedRows(REPAIR_ROUND_ID);
  expect(computePuzzleProgress(puzzleWithOptionalRepair, rows)).toMatchObject({
    rounds: [false, true],
    isSolved: false,
  });
  expect(computePuzzleProgress(oneRoundPuzzle, rows)).toMatchObject({ rounds: [false], isSolved: false });
});

test.each(['old', 'new'])('a round that replaces a released round counts as solved if the %s one is solved', (id) => {
  const puzzle = { ...fixturePuzzle, rounds: [{ id: 'new', ask: '', replaces: 'old' }] };
  expect(computePuzzleProgress(puzzle, buildSolvedRows(id))).toMatchObject({ rounds: [true], isSolved: true });
});
