/** A released address of something that was removed leads on, in the running app. */
import { siteBytes } from '#build/site-bytes.ts';
import { expect, installed, open, test } from '../support/app-test.ts';
import { thisVersion } from '../support/builds.ts';
import { optionalFiles } from '../support/optional-files.ts';

test('without a network, a removed run says so, and Back returns there from its model', async ({ page, context }) => {
  await open(page, '');
  await installed(page);
  const { optional } = siteBytes(thisVersion.outDir);
  const wanted = optional.map(({ file }) => file).filter((file) => file !== 'fallbacks.js');
  await expect.poll(() => optionalFiles(page)).toEqual(wanted);
  await context.setOffline(true);

  await open(page, 'learn/records/redis-switch-on-aof/');
  await page.getByRole('link', { name: 'Test your design' }).click();
  await expect(page).toHaveURL(/\/design\/redis\//);
  await page.goBack();
  await expect(page.getByRole('heading', { name: 'This run was removed' })).toBeVisible();
  await expect(page).toHaveURL(/\/learn\/records\/redis-switch-on-aof\/$/);
});

test('a link to a command that the course once printed unfolds what is at stake', async ({ page }) => {
  await open(page, 'learn/5.3/leaders-and-their-followers/#synchronous-commit');
  const block = page.locator('#synchronous-commit');
  await expect(block).toContainText('may never catch up');
  await expect(block).toBeInViewport();
  await expect(block.locator('a[href^="https://www.postgresql.org/"]')).toBeVisible();
});
