/** The opening screen of a puzzle round, on a phone. */
import type { Locator, Page } from '@playwright/test';
import { markupToPlainText } from '#content/text/markup.ts';
import { hasTimeline } from '#view/figures/timeline/events.ts';
import { expect, open } from '../support/app-test.ts';
import { test } from '../support/shared-tab-test.ts';
import { boardAction, measureTapTarget } from '../support/board.ts';
import { readModulePuzzles, readPuzzleRound } from '../support/course.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { expectMoves, isBoardLive, openRoundTool, startRound } from '../support/puzzle-player.ts';
import { tagWalkCases } from '../support/walk.ts';
import { buildProvenRoundGame } from '../support/solution-taps.ts';

test.use({ viewport: { width: 360, height: 740 } });

const situation = (page: Page): Locator => page.getByRole('note', { name: 'Situation' });

const readBoxes = (locator: Locator): Promise<readonly string[]> =>
  locator.evaluateAll((elements) => elements.map((element) => JSON.stringify(element.getBoundingClientRect())));

const puzzles = ['5.1', '5.2', '5.3'].flatMap(readModulePuzzles);

// A timeline can share the screen with the situation, while a stage always waits for Start.
for (const [{ id }, details] of tagWalkCases(puzzles, ({ rounds }) => [
  hasTimeline(buildProvenRoundGame(rounds[0]!)) ? 'timeline' : 'stage',
])) {
  test(`${id} opens with its situation, its timeline’s start and the usual warning`, details, async ({ page }) => {
    await open(page, `puzzles/${id}/`);
    const isLive = await isBoardLive(page);
    await expect(situation(page)).toBeInViewport({ ratio: 1 });
    const controls = isLive ? await page.locator('[data-board] [data-makes]').all() : [buttonNamed(page, 'Start')];
    for (const element of [page.locator('[data-goal]'), ...controls]) {
      expect((await measureTapTarget(element)).isInView).toBe(true);
    }
    await startRound(page);
    await expect(page.getByText(/^↑/)).toHaveCount(0);
    await expect(page.locator('[data-caption]')).toContainText('Some goals are impossible.');
  });
}

test('a tall phone keeps the situation in view after the first move', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, 'puzzles/two-who-lead/');
  await boardAction(page, 'B times out').click();
  await expectMoves(page, 1);
  await expect(situation(page)).toBeInViewport({ ratio: 1 });
});

test('on a short phone, the situation makes way after the first move without moving any button, and reappears at the opening position', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await open(page, 'puzzles/accuse-the-living/');
  expect(await isBoardLive(page)).toBe(true);
  const fixedElements = page.locator('[data-kind=action], [data-machine], [data-foot] button');
  const initialBoxes = await readBoxes(fixedElements);
  await boardAction(page, 'Let one tick pass').click();
  await expect(situation(page)).toHaveCount(0);
  expect(await readBoxes(fixedElements)).toEqual(initialBoxes);
  await buttonNamed(page, 'Undo').click();
  await expect(situation(page)).toBeVisible();
  expect(await readBoxes(fixedElements)).toEqual(initialBoxes);
});

test('in a window that’s too short for both, the situation is shown before the board, unless the player has started', async ({
  page,
}) => {
  const question = markupToPlainText(readPuzzleRound('charged-or-not', 'one-silence').prediction.prompt);
  const shortViewport = { width: 360, height: 400 };
  await open(page, 'puzzles/charged-or-not/');
  await openRoundTool(page, 'Guess first');
  await page.setViewportSize(shortViewport);
  await expect(page.getByRole('dialog')).toContainText(question);

  await page.reload();
  expect(await isBoardLive(page)).toBe(false);
  await expect(buttonNamed(page, /^Guess first/)).toContainText(question);
  await startRound(page);
  await expect(page.locator('[data-goal] > p')).toBeFocused();
  await expect(situation(page)).toHaveCount(0);
});

test('a tap on a board that isn’t live yet starts the round, without making a move', async ({ page }) => {
  await open(page, 'puzzles/where-to-lead/');
  expect(await isBoardLive(page)).toBe(false);
  await page.locator('[data-position]').getByText('Virginia', { exact: true }).first().tap({ force: true });
  await expect(buttonNamed(page, 'Impossible')).toBeVisible();
  await expectMoves(page, 0);
});
