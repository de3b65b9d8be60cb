import { expect, open } from '../support/app-test.ts';
import { test } from '../support/shared-tab-test.ts';
import { findBoardLayoutIssues } from '../support/board.ts';
import { recallAll, sectionSavedIndicator } from '../support/learner.ts';
import { openStep } from '../support/open-step.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { stepVerdict } from '../support/steps.ts';

test.use({ viewport: { width: 360, height: 740 } });

test('a learner makes a wrong move on the first board, undoes it, and goes from the section’s ending to its puzzle and back', async ({
  page,
}) => {
  await openStep(page, 'move');
  const message = page.locator('[data-board] [data-kind=message]');
  await message.dblclick();
  await expect(page.getByText('2 moves left.')).toBeVisible();
  await message.click();
  await expect(stepVerdict(page)).toBeFocused();
  await buttonNamed(page, 'Undo').click();
  await page.getByText('Drop a message').click();
  await message.click();
  await expect(stepVerdict(page)).toContainText('Correct.');

  await buttonNamed(page, 'Go to wrap-up').click();
  await recallAll(page);
  await page.getByText('Go deeper').click();
  const puzzleLink = page.locator('a[href*="/puzzles/charged-or-not/"]');
  await puzzleLink.click();
  await expect(page.getByText(/The section already covered round 1/).first()).toBeVisible();
  await page.getByRole('link', { name: /Section/ }).click();
  await expect(puzzleLink).toBeVisible();
});

test('a section’s ending shows its core puzzle without scrolling on a tablet and a laptop, and no button covers it', async ({
  page,
}) => {
  await open(page, 'learn/5.1/slow-or-dead/');
  await buttonNamed(page, 'Skip section').click();
  await expect(sectionSavedIndicator(page)).toBeVisible();
  const puzzleLink = page.locator('a[href*="/puzzles/accuse-the-living/"]');
  for (const [width, height] of [
    [820, 1180],
    [1366, 650],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(puzzleLink).toBeInViewport({ ratio: 1 });
    const measureGap = async (): Promise<number> => {
      const puzzleBox = await puzzleLink.boundingBox();
      const buttonBox = await sectionSavedIndicator(page).boundingBox();
      return puzzleBox && buttonBox ? buttonBox.y - puzzleBox.y - puzzleBox.height : -1;
    };
    await expect.poll(measureGap).toBeGreaterThan(0);
  }
});

test('on a tall phone, a concept’s puzzle is in view below its card', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, 'learn/5.1/how-far-is-a-network-call/');
  await buttonNamed(page, 'Skip section').click();
  await expect(sectionSavedIndicator(page)).toBeVisible();
  const puzzleBox = (await page.locator('a[href*="/puzzles/across-the-ocean/"]').boundingBox())!;
  expect(puzzleBox.y + puzzleBox.height).toBeLessThanOrEqual((await sectionSavedIndicator(page).boundingBox())!.y);
});

test('on a phone, the puzzle follows a section’s takeaways instead of covering them', async ({ page }) => {
  await open(page, 'learn/5.1/slow-or-dead/');
  await buttonNamed(page, 'Skip section').click();
  const puzzleLink = page.locator('a[href*="/puzzles/accuse-the-living/"]');
  await expect(puzzleLink).toBeVisible();
  const lastTakeaway = (await page.locator('[data-summary] ol > li').last().boundingBox())!;
  expect((await puzzleLink.boundingBox())!.y).toBeGreaterThanOrEqual(lastTakeaway.y + lastTakeaway.height);
  await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
  await expect(puzzleLink).toBeInViewport({ ratio: 1 });
});

test('the row of messages stays in place as the history grows, and the solved board stays below the step’s text', async ({
  page,
}) => {
  await openStep(page, ({ id }) => id === 'number-each-lock');
  const message = (label: string) => page.locator('[data-makes]', { hasText: label });
  const boxBefore = await message('token 1').boundingBox();
  expect(await findBoardLayoutIssues(page)).toEqual([]);
  await message('token 2').tap();
  await expect(message('token 2')).toHaveCount(0);
  expect((await message('token 1').boundingBox())?.y).toBe(boxBefore?.y);
  await message('token 1').click();
  await expect(stepVerdict(page)).toBeInViewport({ ratio: 1 });
  await expect(page.locator('[data-board]')).toBeInViewport({ ratio: 0.99 });
  const gap = await page
    .locator('[data-board]')
    .evaluate(
      (board) =>
        board.getBoundingClientRect().top -
        document.querySelector('[data-lesson-text]')!.getBoundingClientRect().bottom,
    );
  expect(gap).toBeGreaterThan(0);
});

test('Undo stays in view when a move’s description makes the step taller than the screen', async ({ page }) => {
  await open(page, 'learn/5.2/raft-elects-a-leader/');
  await buttonNamed(page, 'Go to step 3').click();
  await page.locator('[data-makes]').first().click();
  await expect(page.getByText('3 moves left.')).toBeVisible();
  await expect(buttonNamed(page, 'Undo')).toBeInViewport({ ratio: 1 });
});
