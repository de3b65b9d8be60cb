/** Every way back restores a visit: Back, a reload, and an app that was closed. */
import type { Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import { enterResponse, takeCheckMissingOne } from '../support/check-taker.ts';
import { readShippedDeck, readModuleContent } from '../support/course.ts';
import { waitForStep, stepIndicator, waitForSection, advanceStep } from '../support/learner.ts';
import { findStep, goToStep } from '../support/open-step.ts';
import { playOutage } from '../support/outage.ts';
import { buttonNamed } from '../support/own-cards.ts';

const firstSection = () => readModuleContent('5.1').sections[0]!;
const visitsOn = (page: Page) =>
  page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('quorum.visit')));

async function restarted(page: Page, path: string): Promise<Page> {
  const next = await page.context().newPage();
  await page.close();
  await open(next, path);
  return next;
}

/** Checks the page after a reload, after Back from the search, and after a restart at `path`. */
async function onEveryWayBack(page: Page, path: string, check: (page: Page) => Promise<void>): Promise<Page> {
  await check(page);
  await page.reload();
  await check(page);
  await page.getByRole('link', { name: 'Search' }).click();
  await expect(page.getByRole('searchbox')).toBeVisible();
  await page.goBack();
  await check(page);
  const next = await restarted(page, path);
  await check(next);
  return next;
}

test('marks in a picture outlast a look at another step, and every way back', async ({ page }) => {
  const found = findStep(({ ask }, at) => at > 0 && ask?.kind === 'point' && ask.isSeveral === true);
  await open(page, found.path);
  await waitForSection(page);
  await goToStep(page, found.section, found.at - 1);
  await advanceStep(page);
  await page.locator('[data-step] [aria-pressed=false]').first().click();
  await buttonNamed(page, 'Back').click();
  await waitForStep(page, found.at);
  await goToStep(page, found.section, found.at);
  await onEveryWayBack(page, found.path, (shown) =>
    expect(shown.locator('[data-step] [aria-pressed=true]')).toHaveCount(1),
  );
});

test('a retry of the missed questions keeps its answer', async ({ page }) => {
  await open(page, 'check/5.1/');
  const missed = await takeCheckMissingOne(page, '5.1');
  await page.getByRole('list', { name: 'What to remember' }).getByRole('link').click();
  await page.locator('main a[href$="/retry"]').click();
  await enterResponse(page, missed, true);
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
  const [key = ''] = await visitsOn(page);
  const record = () => page.evaluate((name) => localStorage.getItem(name) ?? '', key);
  await expect.poll(record).toContain('wasFinished');
  const onThisDevice = await record();
  await buttonNamed(page, 'Back').click();
  await playOutage(page);
  await page.evaluate(([name, text]) => localStorage.setItem(name, text), [key, onThisDevice] as const);
  const tab = await restarted(page, path);
  await waitForStep(tab, 1);
});

test('an outage goes on where it was left, and starts over once it is finished', async ({ page }) => {
  const path = `outages/${readShippedDeck().incidents[0]?.id}/`;
  await open(page, path);
  await buttonNamed(page, /^(Look around|Next)$/).click();
  const tab = await onEveryWayBack(page, path, async (shown) => void (await waitForStep(shown, 2)));
  await buttonNamed(tab, 'Back').click();
  await playOutage(tab);
  const end = (await stepIndicator(tab).getAttribute('aria-label')) ?? '';
  await tab.reload();
  await expect(stepIndicator(tab)).toHaveAccessibleName(end);
  await waitForStep(await restarted(tab, path), 1);
});

test('Delete everything deletes the visits', async ({ page }) => {
  await open(page, `learn/5.1/${firstSection().id}/`);
  await waitForSection(page);
  await advanceStep(page);
  await expect.poll(() => visitsOn(page)).toHaveLength(1);
  await open(page, 'you/settings/');
  await buttonNamed(page, 'Delete everything…').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete everything' }).click();
  await expect.poll(() => visitsOn(page)).toEqual([]);
});
