/** Whoever comes back to the lab finds the run as they left it, but a link always gives its own run. */
import type { Page } from '@playwright/test';
import { expect, open } from '../support/app-test.ts';
import { labNode, tapNode } from '../support/lab.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';

test.use({ viewport: { width: 360, height: 740 }, reducedMotion: 'reduce' });

const moment = (page: Page) => page.locator('[data-moment]');
const labLink = (page: Page) => page.locator('main a[href$="/lab/"]').first();

/** Crashes B and plays on. Returns a check that the lab shows just that moment. */
async function play(page: Page): Promise<() => Promise<void>> {
  await tapNode(page, 'B', 'Crash');
  await page.getByRole('button', { name: 'Next step' }).click();
  await expect(moment(page)).not.toHaveText(/move [01]$/);
  const time = await moment(page).textContent();
  const node = await labNode(page, 'B').ariaSnapshot();
  expect(node).toMatch(/down|crashed/);
  return async () => {
    await expect(moment(page)).toHaveText(time ?? '');
    expect(await labNode(page, 'B').ariaSnapshot()).toBe(node);
  };
}

test('the run outlasts Back and Forward, a reload and a visit to the search, but the lab opens anew with a fresh one', async ({
  page,
}) => {
  await open(page, 'practise/');
  await labLink(page).click();
  const expectSameRun = await play(page);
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

test('a link to the same set-up starts at its own moment', async ({ page }) => {
  await open(page, 'lab/#protocol=raft&size=5&seed=3');
  await play(page);
  const link = page.url();
  await open(page, 'practise/');
  await page.goto(link);
  await expect(moment(page)).toHaveText(/move 0$/);
});

test('a link that changes only the fragment starts at its own moment too', async ({ page }) => {
  await open(page, 'lab/#protocol=raft&size=5&seed=3');
  await play(page);
  const link = page.url();
  await page.reload();
  await expect(labNode(page, 'E')).toBeVisible();
  await page.goto(link.replace('size=5', 'size=3'));
  await expect(labNode(page, 'E')).toBeHidden();
  await page.goto(link);
  await expect(labNode(page, 'E')).toBeVisible();
  await expect(moment(page)).toHaveText(/move 0$/);
});

test('a reload keeps the moment that a link has led to', async ({ page }) => {
  await open(page, 'lab/#protocol=raft&size=5&seed=3&time=900');
  await expect(moment(page)).toHaveText(/900/);
  const time = await moment(page).textContent();
  await page.reload();
  await expect(moment(page)).toHaveText(time ?? '');
});
