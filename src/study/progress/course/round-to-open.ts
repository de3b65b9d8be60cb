/**
 * Chooses which of a puzzle's rounds to open. In the player's stored `PuzzleRow`, a round's `open` field holds its
 * unfinished attempt, if any.
 */
import type { ProvenPuzzle, ProvenRound } from '#content/compiled.ts';
import { REPAIR_ROUND_ID } from '#content/puzzles/repair.ts';
import { isRoundSolved } from './puzzle-progress.ts';
import type { PuzzleRow } from '#study/progress/projections/rows.ts';

/** Returns the puzzle's normal sequence of rounds, without the extra ones that players have to seek out. */
export const listMainRounds = (rounds: readonly ProvenRound[]): readonly ProvenRound[] =>
  rounds.filter(({ isExtra }) => !isExtra);

/** Drops the rounds that the puzzle's lesson already covers, unless the player has left them unfinished. */
export const omitLessonRounds = (rounds: readonly ProvenRound[], row: PuzzleRow | undefined): readonly ProvenRound[] =>
  rounds.filter(({ id, isInLesson }) => !isInLesson || row?.rounds[id]?.open);

/** Returns the round that replaces this one, or the round itself if it hasn't been replaced. */
export const resolveReplacementRound = (rounds: readonly ProvenRound[], round: ProvenRound): ProvenRound =>
  rounds.find(({ replaces }) => replaces === round.id) ?? round;

/** Returns the main rounds that follow this one. */
export const listRoundsAfter = (rounds: readonly ProvenRound[], round: ProvenRound): readonly ProvenRound[] =>
  listMainRounds(rounds.slice(rounds.indexOf(resolveReplacementRound(rounds, round)) + 1));

/**
 * Returns the IDs of the rounds that the player still has to solve, including a required repair round. The round with
 * `solvedId` counts as solved.
 */
export function listOpenRounds(
  { rounds, repair }: ProvenPuzzle,
  row: PuzzleRow | undefined,
  solvedId: string,
): readonly string[] {
  const openRounds = listMainRounds(rounds).filter(
    (round) => !round.isOptional && round.replaces !== solvedId && !isRoundSolved(round, row),
  );
  const isRepairOpen = repair && !repair.isOptional && !isRoundSolved({ id: REPAIR_ROUND_ID }, row);
  return [...openRounds.map(({ id }) => id), ...(isRepairOpen ? [REPAIR_ROUND_ID] : [])].filter(
    (id) => id !== solvedId,
  );
}

/**
 * Returns the first of these that exists:
 * - the round that the player most recently left unfinished, unless they've since played its replacement
 * - the first unsolved main round, passing over an optional one if a later round is solved
 * - the first unsolved main round
 * - the first round
 */
export function chooseRoundToOpen(rounds: readonly ProvenRound[], row: PuzzleRow | undefined): ProvenRound | undefined {
  const isSolved = (round: ProvenRound): boolean => isRoundSolved(round, row);
  const isSuperseded = ({ id }: ProvenRound): boolean =>
    rounds.some((candidate) => candidate.replaces === id && row?.rounds[candidate.id] !== undefined);
  const unfinishedRounds = rounds
    .filter((round) => row?.rounds[round.id]?.open && !isSuperseded(round))
    .toSorted((a, b) => (row?.rounds[b.id]?.open?.at ?? 0) - (row?.rounds[a.id]?.open?.at ?? 0));
  const unsolvedRounds = listMainRounds(rounds).filter((round) => !isSolved(round));
  const isSkipped = (round: ProvenRound): boolean =>
    round.isOptional === true && listRoundsAfter(rounds, round).some(isSolved);
  return unfinishedRounds[0] ?? unsolvedRounds.find((round) => !isSkipped(round)) ?? unsolvedRounds[0] ?? rounds[0];
}
