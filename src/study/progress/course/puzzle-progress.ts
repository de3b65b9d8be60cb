import type { MasteryPuzzle, PuzzleSummary } from '#content/compiled.ts';
import { REPAIR_ROUND_ID } from '#content/puzzles/repair.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';

export interface PuzzleProgress {
  /** Whether each round is solved. If the puzzle has a repair stage, it counts as the last round. */
  readonly rounds: readonly boolean[];
  /** How many of `rounds` lead up to the puzzle's solution. See `countRoundsToSolve`. */
  readonly roundCount: number;
  readonly isTried: boolean;
  /** Whether every required round is solved. */
  readonly isSolved: boolean;
}

/** A round that replaces a previously released round counts as solved if either of them is solved. */
export const isRoundSolved = (
  { id, replaces = id }: Pick<PuzzleSummary['rounds'][number], 'id' | 'replaces'>,
  row: PuzzleRow | undefined,
): boolean => row?.rounds[id]?.isSolved === true || row?.rounds[replaces]?.isSolved === true;

export function computePuzzleProgress(puzzle: MasteryPuzzle, rows: readonly PuzzleRow[]): PuzzleProgress {
  const row = rows.find((candidate) => candidate.puzzle === puzzle.id);
  const allRounds = listRounds(puzzle);
  const solvedFlags = allRounds.map((round) => isRoundSolved(round, row));
  const isSolved = solvedFlags.every((isDone, index) => isDone || allRounds[index]?.isOptional === true);
  return { rounds: solvedFlags, roundCount: countRoundsToSolve(allRounds), isTried: row !== undefined, isSolved };
}

/**
 * Counts the rounds up to the last required one, so that "3 of 3" always solves a puzzle. That includes an optional
 * round on the way there, because the puzzle leads through it.
 */
export const countRoundsToSolve = (rounds: readonly { readonly isOptional?: true | undefined }[]): number =>
  rounds.findLastIndex(({ isOptional }) => !isOptional) + 1;

/** Returns the day on which the last of the required rounds was first solved, or `undefined` if one is still open. */
export function findSolvedDay(puzzle: MasteryPuzzle, rows: readonly PuzzleRow[]): StudyDay | undefined {
  const row = rows.find((candidate) => candidate.puzzle === puzzle.id);
  const getDay = (roundId: string): StudyDay => row?.rounds[roundId]?.solvedDay ?? Infinity;
  const days = listRounds(puzzle)
    .filter(({ isOptional }) => !isOptional)
    .map(({ id, replaces = id }) => Math.min(getDay(id), getDay(replaces)));
  return days.includes(Infinity) ? undefined : Math.max(...days);
}

const listRounds = ({ rounds, hasRepair, isRepairOptional }: MasteryPuzzle): MasteryPuzzle['rounds'] =>
  hasRepair ? [...rounds, { id: REPAIR_ROUND_ID, isOptional: isRepairOptional }] : rounds;

/** Returns the goal (`ask`) of the first required round that isn't solved yet, ignoring the repair stage. */
export function findOpenGoal(puzzle: PuzzleSummary, rows: readonly PuzzleRow[]): string | undefined {
  const { rounds: solvedFlags } = computePuzzleProgress(puzzle, rows);
  return puzzle.rounds.find(({ isOptional }, index) => !isOptional && !solvedFlags[index])?.ask;
}
