/**
 * Plays every round of every puzzle by tapping on the board, and checks the layout in every position:
 *
 * - No text is clipped, and no two targets or labels overlap.
 * - On a small phone and a small laptop, every control is in view, and the actions and the machines stay in place.
 * - There, a core puzzle's timeline has at least 40% of the height in mid-play.
 */
import { expect } from '#tests/e2e/support/app-test.ts';
import { readModulePuzzles } from '#tests/e2e/support/course.ts';
import { playByTouch } from '#tests/e2e/support/round-by-touch.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';
import { buildProvenRoundGame } from '#tests/e2e/support/solution-taps.ts';

test.use({ reducedMotion: 'reduce' });

const SCREENS = [
  { width: 360, height: 640, mustFit: true },
  { width: 1366, height: 650, mustFit: true },
  // The narrowest phone may scroll.
  { width: 320, height: 740, mustFit: false },
];

const cases = ['5.1', '5.2', '5.3']
  .flatMap(readModulePuzzles)
  .flatMap((puzzle) => SCREENS.map((screen) => ({ puzzle, ...screen })));
expect(cases).not.toEqual([]);

for (const { puzzle, width, height, mustFit } of cases) {
  test(`at ${width} px, nothing overlaps in ${puzzle.id}, and its moves are in reach`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const minTimelineShare = mustFit && !puzzle.isExtra ? 0.4 : 0;
    for (const round of puzzle.rounds) {
      const game = buildProvenRoundGame(round);
      expect.soft(await playByTouch(page, { puzzle: puzzle.id, round, game, mustFit, minTimelineShare })).toEqual([]);
    }
  });
}
