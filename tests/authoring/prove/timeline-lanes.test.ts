import { expect, test } from 'vitest';
import { issueLine } from '#authoring/issue.ts';
import { puzzleIssues } from '#authoring/prove/puzzle-issues.ts';
import { fixturePuzzle } from '#tests/support/fixture-puzzle.ts';
import { courseOf, soundFixture, soundPuzzle } from '../fixture.ts';

test('a lane that is no machine of the puzzle is reported with the names that exist', () => {
  const fixture = soundFixture();
  const puzzle = soundPuzzle();
  const rounds = [{ ...puzzle.rounds[0], system: fixturePuzzle.rounds[0]?.system }];
  fixture.puzzles.push(Object.assign(puzzle, { rounds, timeline: { lanes: ['Customer', 'Store'] } }));
  const lines = puzzleIssues(courseOf(fixture)).map(issueLine);
  expect(lines.filter((line) => line.includes('timeline.lanes'))).toEqual([
    expect.stringContaining('there is no machine “Store”; there are Shop, Customer'),
  ]);
});
