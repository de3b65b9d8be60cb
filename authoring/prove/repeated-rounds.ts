import type { Round } from '#content/puzzles/puzzle.ts';
import { describeMovePath } from '#simulation/puzzles/prove.ts';
import type { Course } from '../course.ts';
import { type ContentIssue, issueIf } from '../issue.ts';
import { createGameSync } from '../loaded-protocols.ts';

/**
 * Warns about rounds that a player can win by repeating the solution to the previous solvable round. That happens if
 * the shortest solution only uses moves from the previous one, or uses the same moves on different machines. Optional
 * rounds are exempt.
 */
export const findRepeatedRoundWarnings = ({ puzzles }: Course): readonly ContentIssue[] =>
  puzzles.flatMap((puzzle) => {
    const { rounds } = puzzle.value;
    const solvableRounds = rounds.filter(({ isExtra, truth }) => !isExtra && truth?.kind === 'possible');
    return solvableRounds.flatMap((round, index) => {
      const previousRound = solvableRounds[index - 1];
      if (!previousRound || round.isOptional) return [];
      const reason = `its solution repeats that of ${previousRound.id}; change its start, give it a stand-in, or make it optional`;
      return issueIf(
        isRepeat(describeSolution(round), describeSolution(previousRound)),
        puzzle,
        `rounds[${rounds.indexOf(round)}]`,
        reason,
      );
    });
  });

interface DescribedMove {
  readonly sentence: string;
  /** The sentence with the machines' names removed. */
  readonly kind: string;
  /** Whether it's one of the round's opening moves (`start`), which the player doesn't have to make. */
  readonly isOpeningMove: boolean;
}

function isRepeat(solution: readonly DescribedMove[], previousSolution: readonly DescribedMove[]): boolean {
  const playerMoves = solution.filter(({ isOpeningMove }) => !isOpeningMove);
  const previousPlayerMoves = previousSolution.filter(({ isOpeningMove }) => !isOpeningMove);
  const isSubset = (
    moves: readonly DescribedMove[],
    superset: readonly DescribedMove[],
    key: 'sentence' | 'kind',
  ): boolean => moves.length > 0 && moves.every((move) => superset.some((candidate) => candidate[key] === move[key]));
  return (
    isSubset(playerMoves, previousPlayerMoves, 'sentence') ||
    (isSubset(playerMoves, previousPlayerMoves, 'kind') && isSubset(previousPlayerMoves, solution, 'kind'))
  );
}

function describeSolution({ system, start = [], truth }: Round): readonly DescribedMove[] {
  const game = createGameSync(system);
  if (!game.ok || truth?.kind !== 'possible') return [];
  const remainingOpeningMoves = [...start];
  return describeMovePath(game.value, truth.path).map((sentence) => {
    const isOpeningMove = remainingOpeningMoves.includes(sentence);
    if (isOpeningMove) remainingOpeningMoves.splice(remainingOpeningMoves.indexOf(sentence), 1);
    return {
      sentence,
      kind: game.value.names.reduce((text, name) => text.replaceAll(name, ''), sentence),
      isOpeningMove,
    };
  });
}
