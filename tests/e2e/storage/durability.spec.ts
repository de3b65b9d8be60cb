/** Answers survive when the learner leaves the page, or updates the app in another tab. */
import type { Page } from '@playwright/test';
import type { Item } from '#content/questions/item.ts';
import { expect, waitForInstall, open, waitForAppStart, test } from '../support/app-test.ts';
import { newerDatabaseVersion, readStartScriptUrl, thisVersion } from '../support/builds.ts';
import { answerItem, readRemainingItems } from '../support/check-taker.ts';
import { fixCheckSeed } from '#tests/e2e/support/fixed-seed.ts';
import { showAnswer } from '../support/learner.ts';
import { checkForNewVersion, runningScript, serveReplaceable, updatePrompt } from '../support/replaceable-site.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';

const readEventKinds = async (page: Page) => (await dumpDatabase(page)).events.map(({ kind }) => kind);

test('a section counts as read, and its last card as graded, even if the learner leaves the page at that very moment', async ({
  page,
}) => {
  await open(page, 'learn/5.1/two-machines-is-enough/');
  await page.getByRole('button', { name: 'Go to wrap-up' }).click();
  const cardCount = Number(/of (\d+)$/.exec((await page.getByText(/^Flashcard \d/).textContent()) ?? '')?.[1]);
  for (let cardNumber = 1; cardNumber <= cardCount; cardNumber++) {
    await expect(page.getByText(`Flashcard ${cardNumber} of ${cardCount}`)).toBeVisible();
    await showAnswer(page);
    await page.getByRole('button', { name: 'Got it' }).evaluate((button: HTMLElement, isLast) => {
      button.click();
      if (isLast) location.assign('/version.json');
    }, cardNumber === cardCount);
  }
  await page.waitForURL('**/version.json');
  await open(page, '');
  await expect
    .poll(async () => (await readEventKinds(page)).filter((kind) => kind === 'cardGraded'))
    .toHaveLength(cardCount);
  expect(await readEventKinds(page)).toContain('sectionRead');
});

test('a check can continue in an old tab while another tab upgrades the database, and a reload keeps every answer', async ({
  page,
  context,
}) => {
  const site = await serveReplaceable(thisVersion);
  try {
    await fixCheckSeed(context);
    await open(page, `${site.url}check/5.1/`);
    await waitForInstall(page);
    await page.getByRole('button', { name: 'Start' }).click();
    await expect.poll(() => readRemainingItems(page, '5.1')).toHaveLength(10);
    const [firstItem, ...laterItems] = (await readRemainingItems(page, '5.1')).slice(0, 4);
    const answerAndContinue = async (item: Item | undefined) => {
      if (item) await answerItem(page, item, true, 'Think so');
      await page.getByRole('button', { name: 'Next', exact: true }).click();
    };
    await answerAndContinue(firstItem);
    await expect.poll(() => readRemainingItems(page, '5.1')).toHaveLength(9);

    const { version } = await dumpDatabase(page);
    const otherTab = await context.newPage();
    await open(otherTab, site.url);
    await site.replace(newerDatabaseVersion);
    await checkForNewVersion(otherTab);
    await updatePrompt(otherTab).click();
    await expect(runningScript(otherTab)).toHaveAttribute('href', readStartScriptUrl(newerDatabaseVersion));
    await waitForAppStart(otherTab);
    await expect.poll(async () => (await dumpDatabase(otherTab)).version).toBeGreaterThan(version);

    for (const item of laterItems) await answerAndContinue(item);
    await expect(page.getByText('Any unsaved answers will then be saved.').first()).toBeVisible();
    await page.getByRole('button', { name: 'Reload' }).click();
    await expect(runningScript(page)).toHaveAttribute('href', readStartScriptUrl(newerDatabaseVersion));
    await expect(page.getByRole('img', { name: 'Question 5 of 10, 4 answered' })).toBeVisible();
    expect((await readEventKinds(page)).filter((kind) => kind === 'checkAnswered')).toHaveLength(4);
  } finally {
    await site.close();
  }
});
