/** Returning to the lab restores the run as the learner left it, but a link always opens the run that it describes. */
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

test('a link to the same configuration starts at the link’s moment', async ({ page }) => {
  await open(page, 'lab/#protocol=raft&size=5&seed=3');
  await crashNodeAndStep(page);
  const link = page.url();
  await open(page, 'practise/');
  await page.goto(link);
  await expect(momentLabel(page)).toHaveText(/move 0$/);
});

test('a link that changes only the fragment also starts at the link’s moment', async ({ page }) => {
  await open(page, 'lab/#protocol=raft&size=5&seed=3');
  await crashNodeAndStep(page);
  const link = page.url();
  await page.reload();
  await expect(labNode(page, 'E')).toBeVisible();
  await page.goto(link.replace('size=5', 'size=3'));
  await expect(labNode(page, 'E')).toBeHidden();
  await page.goto(link);
  await expect(labNode(page, 'E')).toBeVisible();
  await expect(momentLabel(page)).toHaveText(/move 0$/);
});

test('a reload keeps the moment that a link opened', async ({ page }) => {
  await open(page, 'lab/#protocol=raft&size=5&seed=3&time=900');
  await expect(momentLabel(page)).toHaveText(/900/);
  const momentText = await momentLabel(page).textContent();
  await page.reload();
  await expect(momentLabel(page)).toHaveText(momentText ?? '');
});
