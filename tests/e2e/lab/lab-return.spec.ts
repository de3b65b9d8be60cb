/** Returning to the lab restores the run as the learner left it. */
import type { Page } from '@playwright/test';
import { expect, open } from '../support/app-test.ts';
import { labNode, tapNode } from '../support/lab.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';

test.use({ viewport: { width: 360, height: 740 }, reducedMotion: 'reduce' });

const momentLabel = (page: Page) => page.locator('[data-moment]');
const labLink = (page: Page) => page.locator('main a[href$="/lab/"]').first();

/** Crashes B and takes one more step. Returns a function that asserts that the lab still shows exactly that moment. */
async function crashNodeAndStep(page: Page): Promise<() => Promise<void>> {
  await tapNode(page, 'B', 'Crash');
  await page.getByRole('button', { name: 'Next step' }).click();
  await expect(momentLabel(page)).not.toHaveText(/move [01]$/);
  const momentText = await momentLabel(page).textContent();
  const nodeSnapshot = await labNode(page, 'B').ariaSnapshot();
  expect(nodeSnapshot).toMatch(/down|crashed/);
  return async () => {
    await expect(momentLabel(page)).toHaveText(momentText ?? '');
    expect(await labNode(page, 'B').ariaSnapshot()).toBe(nodeSnapshot);
  };
}

test('the run survives Back and Forward, a reload and a visit to search, but opening the lab again starts a fresh one', async ({
  page,
}) => {
  await open(page, 'practise/');
  await labLink(page).click();
  const expectSameRun = await crashNodeAndStep(page);
  await page.goBack();
  await expect(labLink(page)).toBeVisible();
  await page.goForward();
  await expectSameRun();
  await page.reload();
  await expectSameRun();
  await page.getByRole('link', { name: 'Search' }).click();
  await expect(page).toHaveTitle(/^Search/);
  await page.goBack();
  await expectSameRun();
  await page.goBack();
  await labLink(page).click();
  await expect(page.getByRole('button', { name: 'Start your own run' })).toBeVisible();
  await expect(labNode(page, 'B')).not.toContainText('down');
});
