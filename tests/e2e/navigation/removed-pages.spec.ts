/** A released address of something that was removed leads on, in the running app. */
import { expect, open, test } from '../support/app-test.ts';

test('a link to a command that the course once printed unfolds what is at stake', async ({ page }) => {
  await open(page, 'learn/5.3/leaders-and-their-followers/#synchronous-commit');
  const block = page.locator('#synchronous-commit');
  await expect(block).toContainText('may never catch up');
  await expect(block).toBeInViewport();
  await expect(block.locator('a[href^="https://www.postgresql.org/"]')).toBeVisible();
});
