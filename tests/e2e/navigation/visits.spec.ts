/**
 * A visit (the saved state of an unfinished activity) is restored after Back, after a reload, and after the app is
 * closed.
 */
import type { Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import { enterResponse, takeCheckMissingOne } from '../support/check-taker.ts';
import { readShippedDeck } from '../support/course.ts';
import { waitForStep, stepIndicator, waitForSection, advanceStep } from '../support/learner.ts';
import { findStep, goToStep } from '../support/open-step.ts';
import { playOutage } from '../support/outage.ts';
import { buttonNamed } from '../support/own-cards.ts';

const listVisitKeys = (page: Page) =>
  page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('quorum.visit')));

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

test('selections in a diagram survive a look at another step, a reload, Back and a restart', async ({ page }) => {
  const match = findStep(({ ask }, index) => index > 0 && ask?.kind === 'point' && ask.isSeveral === true);
  await open(page, match.path);
  await waitForSection(page);
  await goToStep(page, match.section, match.index - 1);
  await advanceStep(page);
  await page.locator('[data-step] [aria-pressed=false]').first().click();
  await buttonNamed(page, 'Back').click();
  await waitForStep(page, match.index);
  await goToStep(page, match.section, match.index);
  await expectRestoredEveryWay(page, match.path, (currentTab) =>
    expect(currentTab.locator('[data-step] [aria-pressed=true]')).toHaveCount(1),
  );
});

test('retrying the missed questions keeps its answer across reloads', async ({ page }) => {
  await open(page, 'check/5.1/');
  const missedItem = await takeCheckMissingOne(page, '5.1');
  await page.getByRole('list', { name: 'What to remember' }).getByRole('link').click();
  await page.locator('main a[href$="/retry"]').click();
  await enterResponse(page, missedItem, true);
  await page.reload();
  await buttonNamed(page, 'Submit').click();
  await buttonNamed(page, 'Next').click();
  await page.reload();
  await expect(page.getByRole('heading', { name: '1 of 1 right this time' })).toBeVisible();
});

test('the visit to an outage is dropped once another device has finished it', async ({ page }) => {
  const path = `outages/${readShippedDeck().incidents[0]?.id}/`;
  await open(page, path);
  await buttonNamed(page, /^(Look around|Next)$/).click();
  await waitForStep(page, 2);
  const [visitKey = ''] = await listVisitKeys(page);
  const readVisit = () => page.evaluate((name) => localStorage.getItem(name) ?? '', visitKey);
  await expect.poll(readVisit).toContain('wasFinished');
  const unfinishedVisit = await readVisit();
  await buttonNamed(page, 'Back').click();
  await playOutage(page);
  // Put the unfinished visit back, as if the outage had been finished on another device.
  await page.evaluate(([name, text]) => localStorage.setItem(name, text), [visitKey, unfinishedVisit] as const);
  const tab = await restartApp(page, path);
  await waitForStep(tab, 1);
});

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
