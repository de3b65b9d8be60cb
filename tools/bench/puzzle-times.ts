import type { Page } from '@playwright/test';
import { openPuzzle } from '#tests/e2e/support/puzzle-player.ts';
import { median } from './measure.ts';
import { throttleCpu } from './throttle.ts';

/** This puzzle has five lanes, and opens with the longest history. One tap may make several moves. */
export const PUZZLE_PATH = 'puzzles/new-then-old/';

const MOVE_COUNT = 3;

/** Returns the median time of a move. */
export async function timePuzzleMove(page: Page, url: string): Promise<number> {
  await openPuzzle(page, `${url}${PUZZLE_PATH}`);
  // The puzzle resumes where the previous turn left it, so undo those moves.
  for (let move = 0; move < MOVE_COUNT; move++) await page.keyboard.press('z');
  await throttleCpu(page);
  return median(await page.evaluate(timeMovesInPage, MOVE_COUNT));
}

/** Runs in the page. Makes `count` moves in the puzzle, and returns the time from each tap to the next paint. */
export async function timeMovesInPage(count: number): Promise<readonly number[]> {
  const countTimelineEntries = () => document.querySelectorAll('[data-timeline] li').length;
  // Versions may order their buttons differently, so moves are picked by index. None of these ends the attempt.
  const moveIndexes = [4, 0, 0];
  const times: number[] = [];
  while (times.length < count) {
    await new Promise((resolve) => setTimeout(resolve, 100));
    const previousCount = countTimelineEntries();
    const button = document.querySelector<HTMLElement>(`[data-lane][data-makes="${moveIndexes[times.length]}"]`);
    const start = performance.now();
    button?.click();
    await stopwatch.painted();
    times.push(performance.now() - start);
    if (countTimelineEntries() === previousCount) throw new Error('a move was not drawn');
  }
  return times;
}
