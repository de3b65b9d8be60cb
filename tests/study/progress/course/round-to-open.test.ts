import { expect, test } from 'vitest';
import type { ProvenRound } from '#content/compiled.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';
import { listRoundsAfter, chooseRoundToOpen } from '#study/progress/course/round-to-open.ts';
import { fixturePuzzle } from '#tests/support/fixture-puzzle.ts';

const { rounds } = fixturePuzzle;
const untriedRound = { prediction: null, open: null, solves: [], isSolved: false } as const;
const solvedRound = { ...untriedRound, isSolved: true };
/** Builds the row of a round with an unfinished attempt, which the player left at `time`. */
const buildRoundLeftAt = (time: number) => ({
  ...untriedRound,
  open: { rung: 'alone', path: [0], hints: 0, wrongClaims: 0, at: time } as const,
});
const chooseRoundId = (roundRows: PuzzleRow['rounds'], candidates = rounds) =>
  chooseRoundToOpen(candidates, { puzzle: fixturePuzzle.id, rounds: roundRows, cards: [], lastAt: 9 })?.id;

test('a puzzle opens at the round that the player left most recently', () => {
  expect(
    chooseRoundId({ silence: buildRoundLeftAt(1), twice: buildRoundLeftAt(3), 'with-a-key': buildRoundLeftAt(2) }),
  ).toBe('twice');
});

test('if no round was left unfinished, a puzzle opens at the first unsolved round, or at the beginning', () => {
  expect(chooseRoundToOpen(rounds, undefined)?.id).toBe('silence');
  expect(chooseRoundId({ silence: solvedRound })).toBe('twice');
  expect(chooseRoundId({ silence: solvedRound, twice: solvedRound, 'with-a-key': solvedRound })).toBe('silence');
});

const [silenceRound, twiceRound, withKeyRound] = rounds as [ProvenRound, ProvenRound, ProvenRound];

test('a replaced round counts for its replacement, takes its place in the order, and reopens until the replacement is played', () => {
  const replacedRound: ProvenRound = { ...silenceRound, isExtra: true };
  const candidates = [{ ...silenceRound, id: 'new', replaces: replacedRound.id }, twiceRound, replacedRound];
  expect(chooseRoundId({ silence: solvedRound }, candidates)).toBe('twice');
  expect(chooseRoundId({ silence: buildRoundLeftAt(1) }, candidates)).toBe('silence');
  expect(chooseRoundId({ silence: buildRoundLeftAt(1), new: solvedRound }, candidates)).toBe('twice');
  expect(listRoundsAfter(candidates, replacedRound)).toEqual([twiceRound]);
});

test('an optional round that the player has skipped waits until the others are solved', () => {
  const candidates = [{ ...silenceRound, isOptional: true as const }, twiceRound, withKeyRound];
  expect(chooseRoundId({}, candidates)).toBe('silence');
  expect(chooseRoundId({ twice: solvedRound }, candidates)).toBe('with-a-key');
});
