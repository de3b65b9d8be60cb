import { expect, test } from 'vitest';
import { formatIssue } from '#authoring/issue.ts';
import { checkAllPuzzleGames } from '#authoring/prove/puzzle-issues.ts';
import { fixturePuzzle } from '#tests/support/fixture-puzzle.ts';
import { parseFixture, validFixture, validPuzzle } from '../fixture.ts';

test('a lane that isn’t one of the puzzle’s machines is reported with the valid names', () => {
  const fixture = validFixture();
  const puzzle = validPuzzle();
  const rounds = [{ ...puzzle.rounds[0], system: fixturePuzzle.rounds[0]?.system }];
  fixture.puzzles.push(Object.assign(puzzle, { rounds, timeline: { lanes: ['Customer', 'Store'] } }));
  const issues = checkAllPuzzleGames(parseFixture(fixture)).map(formatIssue);
  expect(issues.filter((issue) => issue.includes('timeline.lanes'))).toEqual([
    expect.stringMatching(/“Store”.*Shop, Customer/),
  ]);
});
