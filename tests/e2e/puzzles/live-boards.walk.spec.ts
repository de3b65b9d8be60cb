/** Counts the puzzles that a phone can play at once, without pressing Start. */
import { expect, open } from '../support/app-test.ts';
import { readModulePuzzles } from '../support/course.ts';
import { isBoardLive } from '../support/puzzle-player.ts';
import { test } from '../support/shared-tab-test.ts';

const puzzles = ['5.1', '5.2', '5.3'].flatMap(readModulePuzzles);
const puzzleSets = { puzzles, 'core puzzles': puzzles.filter(({ isExtra }) => !isExtra) };

for (const [set, width, height, minLiveCount] of [
  ['puzzles', 360, 740, 21],
  ['core puzzles', 360, 740, 7],
  ['core puzzles', 390, 664, 8],
  ['core puzzles', 360, 640, 8],
] as const) {
  test(`most ${set} open on a live board at ${width} × ${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    let liveCount = 0;
    for (const { id } of puzzleSets[set]) {
      await open(page, `puzzles/${id}/`);
      if (await isBoardLive(page)) liveCount++;
    }
    expect(liveCount).toBeGreaterThanOrEqual(minLiveCount);
  });
}
