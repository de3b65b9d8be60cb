import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadParsedCourse } from '#build/content/compiled-content.ts';
import { checkMoveNames } from '#authoring/prove/move-names.ts';

const { puzzles } = loadParsedCourse(join(import.meta.dirname, '../../..'));

test.each(puzzles.map((puzzle) => [puzzle.value.id, puzzle] as const))(
  '%s only refers to moves that are possible in one of its rounds',
  (_, locatedPuzzle) => {
    expect(checkMoveNames(locatedPuzzle)).toEqual([]);
  },
);

// Otherwise the solver would never try the move, and could wrongly prove the round impossible.
test('a misspelt move is reported, along with the valid names', () => {
  const [puzzle] = puzzles;
  if (!puzzle) throw new Error('The course has no puzzle.');
  const [firstRound, ...otherRounds] = puzzle.value.rounds;
  const misspeltRound = { ...firstRound!, system: { ...firstRound!.system, moves: ['delivr'] } };
  const issues = checkMoveNames({ ...puzzle, value: { ...puzzle.value, rounds: [misspeltRound, ...otherRounds] } });
  expect(issues.map(({ reason }) => reason)).toContainEqual(
    expect.stringMatching(/^no move is called “delivr”; there are \w/),
  );
});
