/**
 * A visit (the saved state of an unfinished activity) is restored after Back, after a reload, and after the app is
 * closed.
 */
import type { Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import { readShippedDeck } from '../support/course.ts';
import { waitForStep, stepIndicator } from '../support/learner.ts';
import { playOutage } from '../support/outage.ts';
import { buttonNamed } from '../support/own-cards.ts';

/** Imitates restarting the app: closes the tab, and opens `path` in a new one, which it returns. */
async function restartApp(page: Page, path: string): Promise<Page> {
  const newTab = await page.context().newPage();
  await page.close();
  await open(newTab, path);
  return newTab;
}

/**
 * Runs `assertState` now, after a reload, after going Back from search, and after a restart at `path`. Returns the new
 * tab.
 */
async function expectRestoredEveryWay(
  page: Page,
  path: string,
  assertState: (page: Page) => Promise<void>,
): Promise<Page> {
  await assertState(page);
  await page.reload();
  await assertState(page);
  await page.getByRole('link', { name: 'Search' }).click();
  await expect(page.getByRole('searchbox')).toBeVisible();
  await page.goBack();
  await assertState(page);
  const newTab = await restartApp(page, path);
  await assertState(newTab);
  return newTab;
}

test('an outage resumes where it was left, and starts over once it’s finished', async ({ page }) => {
  const path = `outages/${readShippedDeck().incidents[0]?.id}/`;
  await open(page, path);
  await buttonNamed(page, /^(Look around|Next)$/).click();
  const tab = await expectRestoredEveryWay(page, path, async (currentTab) => void (await waitForStep(currentTab, 2)));
  await buttonNamed(tab, 'Back').click();
  await playOutage(tab);
  const lastStepLabel = (await stepIndicator(tab).getAttribute('aria-label')) ?? '';
  await tab.reload();
  await expect(stepIndicator(tab)).toHaveAccessibleName(lastStepLabel);
  await waitForStep(await restartApp(tab, path), 1);
});
