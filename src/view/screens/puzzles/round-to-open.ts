import type { ProvenRound } from '#content/compiled.ts';
import { isRoundSolved } from '#study/progress/course/puzzle-progress.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';

/** The rounds that a puzzle leads through, without those that are only kept for whoever looks for them. */
export const listMainRounds = (rounds: readonly ProvenRound[]): readonly ProvenRound[] =>
  rounds.filter(({ isExtra }) => !isExtra);

/** The rounds that are new to a reader of the puzzle's section, and any that the player has left unfinished. */
export const omitLessonRounds = (rounds: readonly ProvenRound[], row: PuzzleRow | undefined): readonly ProvenRound[] =>
  rounds.filter(({ id, isInLesson }) => !isInLesson || row?.rounds[id]?.open);

/** The round that has taken the place of this one, or else this one itself. */
export const resolveReplacementRound = (rounds: readonly ProvenRound[], round: ProvenRound): ProvenRound =>
  rounds.find(({ replaces }) => replaces === round.id) ?? round;

/** The rounds that the puzzle leads through after this one. */
export const listRoundsAfter = (rounds: readonly ProvenRound[], round: ProvenRound): readonly ProvenRound[] =>
  listMainRounds(rounds.slice(rounds.indexOf(resolveReplacementRound(rounds, round)) + 1));

/** The round that the player left last, or else the first one that is neither solved nor skipped. */
export function chooseRoundToOpen(rounds: readonly ProvenRound[], row: PuzzleRow | undefined): ProvenRound | undefined {
  const isSolved = (round: ProvenRound): boolean => isRoundSolved(round, row);
  const isSuperseded = ({ id }: ProvenRound): boolean =>
    rounds.some((other) => other.replaces === id && row?.rounds[other.id] !== undefined);
  const left = rounds
    .filter((round) => row?.rounds[round.id]?.open && !isSuperseded(round))
    .toSorted((one, other) => (row?.rounds[other.id]?.open?.at ?? 0) - (row?.rounds[one.id]?.open?.at ?? 0));
  const unsolved = listMainRounds(rounds).filter((round) => !isSolved(round));
  const isSkipped = (round: ProvenRound): boolean =>
    round.isOptional === true && listRoundsAfter(rounds, round).some(isSolved);
  return left[0] ?? unsolved.find((round) => !isSkipped(round)) ?? unsolved[0] ?? rounds[0];
}
