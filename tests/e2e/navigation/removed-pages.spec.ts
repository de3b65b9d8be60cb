/** In the running app, a URL from an earlier release still leads somewhere useful after its target has been removed. */
import { expect, open, test } from '../support/app-test.ts';

test('a link to a command that was removed from the course expands an explanation of its risks', async ({ page }) => {
  await open(page, 'learn/5.3/leaders-and-their-followers/#synchronous-commit');
  const block = page.locator('#synchronous-commit');
  await expect(block).toContainText('may never catch up');
  await expect(block).toBeInViewport();
  await expect(block.locator('a[href^="https://www.postgresql.org/"]')).toBeVisible();
});
