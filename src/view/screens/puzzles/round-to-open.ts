import type { ProvenRound } from '#content/compiled.ts';
import { isRoundSolved } from '#study/progress/course/puzzle-progress.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';

/** The rounds that a puzzle leads through, without those that are only kept for whoever looks for them. */
export const mainRounds = (rounds: readonly ProvenRound[]): readonly ProvenRound[] =>
  rounds.filter(({ isExtra }) => !isExtra);

/** The rounds that are new to a reader of the puzzle's section, and any that the player has left unfinished. */
export const roundsAfterLesson = (rounds: readonly ProvenRound[], row: PuzzleRow | undefined): readonly ProvenRound[] =>
  rounds.filter(({ id, isInLesson }) => !isInLesson || row?.rounds[id]?.open);

/** The round that has taken the place of this one, or else this one itself. */
export const standInOf = (rounds: readonly ProvenRound[], round: ProvenRound): ProvenRound =>
  rounds.find(({ replaces }) => replaces === round.id) ?? round;

/** The rounds that the puzzle leads through after this one. */
export const roundsAfter = (rounds: readonly ProvenRound[], round: ProvenRound): readonly ProvenRound[] =>
  mainRounds(rounds.slice(rounds.indexOf(standInOf(rounds, round)) + 1));

/** The round that the player left last, or else the first one that is neither solved nor skipped. */
export function roundToOpen(rounds: readonly ProvenRound[], row: PuzzleRow | undefined): ProvenRound | undefined {
  const isSolved = (round: ProvenRound): boolean => isRoundSolved(round, row);
  const isSuperseded = ({ id }: ProvenRound): boolean =>
    rounds.some((other) => other.replaces === id && row?.rounds[other.id] !== undefined);
  const left = rounds
    .filter((round) => row?.rounds[round.id]?.open && !isSuperseded(round))
    .toSorted((one, other) => (row?.rounds[other.id]?.open?.at ?? 0) - (row?.rounds[one.id]?.open?.at ?? 0));
  const unsolved = mainRounds(rounds).filter((round) => !isSolved(round));
  const isSkipped = (round: ProvenRound): boolean =>
    round.isOptional === true && roundsAfter(rounds, round).some(isSolved);
  return left[0] ?? unsolved.find((round) => !isSkipped(round)) ?? unsolved[0] ?? rounds[0];
}
