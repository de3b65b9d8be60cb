import type { Round } from '#content/puzzles/puzzle.ts';
import { describeMovePath } from '#simulation/puzzles/prove.ts';
import type { Course } from '../course.ts';
import { type ContentIssue, issueIf } from '../issue.ts';
import { createGameSync } from '../loaded-protocols.ts';

/**
 * Finds the rounds in which a player can do again what has solved the last possible round: the shortest solution only has
 * moves of the earlier one, or it has the same moves at other machines. A round that is optional may do so.
 */
export const findRepeatedRoundWarnings = ({ puzzles }: Course): readonly ContentIssue[] =>
  puzzles.flatMap((puzzle) => {
    const { rounds } = puzzle.value;
    const solvable = rounds.filter(({ isExtra, truth }) => !isExtra && truth?.kind === 'possible');
    return solvable.flatMap((round, index) => {
      const before = solvable[index - 1];
      if (!before || round.isOptional) return [];
      const reason = `its solution repeats that of ${before.id}; change its start, give it a stand-in, or make it optional`;
      return issueIf(
        isRepeat(solutionOf(round), solutionOf(before)),
        puzzle,
        `rounds[${rounds.indexOf(round)}]`,
        reason,
      );
    });
  });

interface SaidMove {
  readonly sentence: string;
  /** The sentence without the names of machines. */
  readonly kind: string;
  /** Whether the round opens with it. */
  readonly isGiven: boolean;
}

function isRepeat(solution: readonly SaidMove[], before: readonly SaidMove[]): boolean {
  const own = solution.filter(({ isGiven }) => !isGiven);
  const earlier = before.filter(({ isGiven }) => !isGiven);
  const isAmong = (some: readonly SaidMove[], others: readonly SaidMove[], key: 'sentence' | 'kind'): boolean =>
    some.length > 0 && some.every((move) => others.some((other) => other[key] === move[key]));
  return isAmong(own, earlier, 'sentence') || (isAmong(own, earlier, 'kind') && isAmong(earlier, solution, 'kind'));
}

function solutionOf({ system, start = [], truth }: Round): readonly SaidMove[] {
  const game = createGameSync(system);
  if (!game.ok || truth?.kind !== 'possible') return [];
  const given = [...start];
  return describeMovePath(game.value, truth.path).map((sentence) => {
    const isGiven = given.includes(sentence);
    if (isGiven) given.splice(given.indexOf(sentence), 1);
    return { sentence, kind: game.value.names.reduce((words, name) => words.replaceAll(name, ''), sentence), isGiven };
  });
}
