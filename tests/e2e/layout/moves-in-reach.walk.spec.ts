/**
 * Plays the puzzles on a phone by tapping on the board, and checks the layout in every position:
 *
 * - No text is clipped, and no two targets or labels overlap.
 * - With up to six machines, the learner never has to scroll to a move at 360 px.
 * - At 360 px, the message that has to move next is never collapsed for lack of space.
 * - The facts table keeps its shape, and the buttons below a timeline stay in place.
 */
import { expect } from '#tests/e2e/support/app-test.ts';
import { readModulePuzzles } from '#tests/e2e/support/course.ts';
import { createBoardIssues, playByTouch } from '#tests/e2e/support/round-by-touch.ts';
import { tagWalkCases } from '#tests/e2e/support/walk.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';
import { buildProvenRoundGame } from '#tests/e2e/support/solution-taps.ts';

test.use({ reducedMotion: 'reduce' });

/** With more machines than this, a phone may not have space to show them all at once. */
const MAX_MACHINES_IN_VIEW = 6;

const cases = ['5.1', '5.2', '5.3']
  .flatMap(readModulePuzzles)
  .flatMap((puzzle) => [360, 320].map((width) => ({ puzzle, width })));

/** Returns the features that distinguish a puzzle's boards and endings at a given width. */
const getKinds = ({ puzzle, width }: (typeof cases)[number]): readonly string[] =>
  puzzle.rounds.flatMap((round) => [
    `${buildProvenRoundGame(round).names.length} machines`,
    `${round.truth.kind} at ${width} px`,
  ]);

for (const [{ puzzle, width }, details] of tagWalkCases(cases, getKinds)) {
  test(`at ${width} px, nothing overlaps in ${puzzle.id}, and its moves are in reach`, details, async ({ page }) => {
    await page.setViewportSize({ width, height: 740 });
    for (const round of puzzle.rounds) {
      const game = buildProvenRoundGame(round);
      const issues = createBoardIssues();
      await playByTouch(page, { puzzle: puzzle.id, round, game }, issues);
      if (width === 360 && game.names.length <= MAX_MACHINES_IN_VIEW) expect.soft(issues.outOfView).toEqual([]);
      if (width === 360) expect.soft(issues.crowdedOut).toEqual([]);
      expect.soft(issues.layout).toEqual([]);
    }
  });
}
