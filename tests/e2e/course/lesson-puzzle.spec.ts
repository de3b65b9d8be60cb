import { expect, open, test } from '../support/app-test.ts';
import { findBoardLayoutIssues } from '../support/board.ts';
import { recallAll, sectionSavedIndicator } from '../support/learner.ts';
import { openStep } from '../support/open-step.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { stepVerdict } from '../support/steps.ts';

test.use({ viewport: { width: 360, height: 740 } });

test('a learner gets the first board wrong, undoes that, and goes from the ending to its puzzle and back', async ({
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
  const puzzle = page.locator('a[href*="/puzzles/charged-or-not/"]');
  await puzzle.click();
  await expect(page.getByText(/The lesson already covered round 1/).first()).toBeVisible();
  await page.getByRole('link', { name: /Lesson/ }).click();
  await expect(puzzle).toBeVisible();
});

test('an ending shows its core puzzle without scrolling, and no button covers it', async ({ page }) => {
  await open(page, 'learn/5.1/slow-or-dead/');
  await buttonNamed(page, 'Skip section').click();
  await expect(sectionSavedIndicator(page)).toBeVisible();
  const puzzle = page.locator('a[href*="/puzzles/accuse-the-living/"]');
  for (const [width, height] of [
    [820, 1180],
    [1366, 650],
    [360, 740],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(puzzle).toBeInViewport({ ratio: 1 });
    const findGap = async (): Promise<number> => {
      const tile = await puzzle.boundingBox();
      const main = await sectionSavedIndicator(page).boundingBox();
      return tile && main ? main.y - tile.y - tile.height : -1;
    };
    await expect.poll(findGap).toBeGreaterThan(0);
  }
});

test('a waiting message keeps its place while the past grows, and the won board stays below its words', async ({
  page,
}) => {
  await openStep(page, ({ id }) => id === 'number-each-lock');
  const message = (words: string) => page.locator('[data-makes]', { hasText: words });
  const place = await message('token 1').boundingBox();
  expect(await findBoardLayoutIssues(page)).toEqual([]);
  await message('token 2').tap();
  await expect(message('token 2')).toHaveCount(0);
  expect(await message('token 1').boundingBox()).toEqual(place);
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

test('Undo stays in view when the words about a move make the step taller than the phone', async ({ page }) => {
  await open(page, 'learn/5.2/raft-elects-a-leader/');
  await buttonNamed(page, 'Go to step 3').click();
  await page.locator('[data-makes]').first().click();
  await expect(page.getByText('3 moves left.')).toBeVisible();
  await expect(buttonNamed(page, 'Undo')).toBeInViewport({ ratio: 1 });
});
