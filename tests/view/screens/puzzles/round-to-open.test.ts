import { expect, test } from 'vitest';
import type { ProvenRound } from '#content/compiled.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';
import { listRoundsAfter, chooseRoundToOpen } from '#view/screens/puzzles/round-to-open.ts';
import { fixturePuzzle } from '#tests/support/fixture-puzzle.ts';

const { rounds } = fixturePuzzle;
const untried = { prediction: null, open: null, solves: [], isSolved: false } as const;
const solved = { ...untried, isSolved: true };
const leftAt = (at: number) => ({
  ...untried,
  open: { rung: 'alone', path: [0], hints: 0, wrongClaims: 0, at } as const,
});
const opened = (known: PuzzleRow['rounds'], among = rounds) =>
  chooseRoundToOpen(among, { puzzle: fixturePuzzle.id, rounds: known, cards: [], lastAt: 9 })?.id;

test('a puzzle opens at the round that the player left last', () => {
  expect(opened({ silence: leftAt(1), twice: leftAt(3), 'with-a-key': leftAt(2) })).toBe('twice');
});

test('if no round was left in the middle, it opens at the first that is not solved, or at the beginning', () => {
  expect(chooseRoundToOpen(rounds, undefined)?.id).toBe('silence');
  expect(opened({ silence: solved })).toBe('twice');
  expect(opened({ silence: solved, twice: solved, 'with-a-key': solved })).toBe('silence');
});

const [silence, twice, withKey] = rounds as [ProvenRound, ProvenRound, ProvenRound];

test('a round with a stand-in counts for it, leads on from its place, and reopens until the stand-in is played', () => {
  const old: ProvenRound = { ...silence, isExtra: true };
  const among = [{ ...silence, id: 'new', replaces: old.id }, twice, old];
  expect(opened({ silence: solved }, among)).toBe('twice');
  expect(opened({ silence: leftAt(1) }, among)).toBe('silence');
  expect(opened({ silence: leftAt(1), new: solved }, among)).toBe('twice');
  expect(listRoundsAfter(among, old)).toEqual([twice]);
});

test('an optional round that the player has skipped waits until the others are solved', () => {
  const among = [{ ...silence, isOptional: true as const }, twice, withKey];
  expect(opened({}, among)).toBe('silence');
  expect(opened({ twice: solved }, among)).toBe('with-a-key');
});
