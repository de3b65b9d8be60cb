/**
 * Plays the puzzles on a phone by tapping on the board. In each position no text may be clipped and no two targets or labels
 * may overlap, and with up to six machines the learner never has to scroll to the move. At 360 px, the message that has
 * to move next is never folded for lack of room. The table of facts keeps its shape, and the buttons below a timeline their places.
 */
import { expect } from '../e2e/support/app-test.ts';
import { readModulePuzzles } from '../e2e/support/course.ts';
import { createBoardIssues, playByTouch } from './round-by-touch.ts';
import { tagWalkCases } from '../e2e/support/walk.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';
import { buildProvenRoundGame } from './solution-taps.ts';

test.use({ reducedMotion: 'reduce' });

/** With more machines than this, a phone may have no room for all of them at once. */
const MOST_MACHINES_IN_VIEW = 6;

const plays = ['5.1', '5.2', '5.3']
  .flatMap(readModulePuzzles)
  .flatMap((puzzle) => [360, 320].map((width) => ({ puzzle, width })));

/** What makes boards and their endings differ, at each width. */
const kindsOf = ({ puzzle, width }: (typeof plays)[number]): readonly string[] =>
  puzzle.rounds.flatMap((round) => [
    `${buildProvenRoundGame(round).names.length} machines`,
    `${round.truth.kind} at ${width} px`,
  ]);

for (const [{ puzzle, width }, details] of tagWalkCases(plays, kindsOf)) {
  test(`at ${width} px, nothing overlaps in ${puzzle.id}, and its moves are in reach`, details, async ({ page }) => {
    await page.setViewportSize({ width, height: 740 });
    for (const round of puzzle.rounds) {
      const game = buildProvenRoundGame(round);
      const tally = createBoardIssues();
      await playByTouch(page, { puzzle: puzzle.id, round, game }, tally);
      if (width === 360 && game.names.length <= MOST_MACHINES_IN_VIEW) expect.soft(tally.outOfView).toEqual([]);
      if (width === 360) expect.soft(tally.folded).toEqual([]);
      expect.soft(tally.flaws).toEqual([]);
    }
  });
}
