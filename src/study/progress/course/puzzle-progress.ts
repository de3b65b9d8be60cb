import type { PuzzleSummary } from '#content/compiled.ts';
import { REPAIR_ROUND_ID } from '#content/puzzles/repair.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';

export interface PuzzleProgress {
  /** Whether each round is solved. The repair counts as the last round. */
  readonly rounds: readonly boolean[];
  readonly isTried: boolean;
  readonly isSolved: boolean;
}

/** A round that stands in for a released one is solved if either of them is. */
export const isRoundSolved = (
  { id, replaces = id }: Pick<PuzzleSummary['rounds'][number], 'id' | 'replaces'>,
  row: PuzzleRow | undefined,
): boolean => row?.rounds[id]?.isSolved === true || row?.rounds[replaces]?.isSolved === true;

export function computePuzzleProgress(puzzle: PuzzleSummary, rows: readonly PuzzleRow[]): PuzzleProgress {
  const row = rows.find((each) => each.puzzle === puzzle.id);
  const repair = { id: REPAIR_ROUND_ID, isOptional: puzzle.isRepairOptional };
  const all = puzzle.hasRepair ? [...puzzle.rounds, repair] : puzzle.rounds;
  const rounds = all.map((round) => isRoundSolved(round, row));
  const isSolved = rounds.every((isDone, index) => isDone || all[index]?.isOptional === true);
  return { rounds, isTried: row !== undefined, isSolved };
}

/** The goal of the first required round that isn't solved yet. */
export function findOpenGoal(puzzle: PuzzleSummary, rows: readonly PuzzleRow[]): string | undefined {
  const { rounds } = computePuzzleProgress(puzzle, rows);
  return puzzle.rounds.find(({ isOptional }, index) => !isOptional && !rounds[index])?.ask;
}
