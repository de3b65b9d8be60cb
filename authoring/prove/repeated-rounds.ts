import type { Round } from '#content/puzzles/puzzle.ts';
import { describeMovePath } from '#simulation/puzzles/prove.ts';
import type { Course } from '../course.ts';
import { type ContentIssue, issueIf } from '../issue.ts';
import { createGameSync } from '../loaded-protocols.ts';

/**
 * Warns about rounds that a player can win by repeating the solution to the previous solvable round (see `isRepeat`).
 * Extra rounds are ignored, and optional rounds never get a warning.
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

/**
 * True if the player's moves all appear among their moves in the previous solution. It's also true if the two solutions
 * use the same kinds of move, ignoring which machines make them.
 */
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
  // Each opening move only accounts for one occurrence of its sentence.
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
