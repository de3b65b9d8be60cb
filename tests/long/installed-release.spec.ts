/**
 * A learner has left many things unfinished in the installed release 3c1a735d, then updates to this version and goes
 * offline.
 */
import type { Page } from '@playwright/test';
import { buildDrillFromMetadata } from '#study/drills/build-drill.ts';
import { findNextItem, findOpenAttempt, replaceRemovedItems } from '#study/assessment/check-attempt.ts';
import { sample } from '#tests/released/samples.ts';
import { restoreBackup } from '#tests/support/browser.ts';
import { isGitHistoryMissing } from '#tests/support/other-commits.ts';
import { expect, waitForInstall, open, test } from '../e2e/support/app-test.ts';
import { plainTextRelease, thisVersion } from '../e2e/support/builds.ts';
import { answerItem } from '../e2e/support/check-taker.ts';
import { readCheckBank } from '../e2e/support/course.ts';
import { giveAnyAnswer, reviewCounter, stepIndicator, waitForReadingTime } from '../e2e/support/learner.ts';
import { fillNewCard, buttonNamed, openOwnCard, saveCard } from '../e2e/support/own-cards.ts';
import {
  checkForNewVersion,
  expectRunningBuild,
  serveReplaceable,
  updatePrompt,
  type ReplaceableSite,
} from '../e2e/support/replaceable-site.ts';
import { dumpDatabase, readStoredRows } from '#tests/e2e/support/database.ts';
import { studiedMorning } from '../e2e/support/studied-weeks.ts';
import { olderReleasesTag } from '../e2e/support/release-tags.ts';

/** Uses the list of moves, because each release draws a puzzle differently but they all have that list. */
const makeMove = (page: Page, name: RegExp) =>
  page.getByRole('group', { name: 'Possible moves' }).getByRole('button', { name }).first().press('Enter');

const LESSON_PATH = 'learn/5.2/etcd-and-zookeeper/';
const PUZZLE_PATH = 'puzzles/charged-or-not/';
const CRAM_PATH = 'cards/cram/?module=5.1';

let site: ReplaceableSite;
test.skip(isGitHistoryMissing(plainTextRelease.id), 'The history does not have the release.');
test.use({
  viewport: { width: 360, height: 740 },
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of what a fixture needs from here
  baseURL: async ({}, use) => {
    site = await serveReplaceable(plainTextRelease);
    await use(site.url);
    await site.close();
  },
});

const readDueDays = async (page: Page) =>
  (await readStoredRows(page, 'card')).map(({ card, dueDay }) => [card, dueDay]);
const expectSaved = (page: Page, text: string) =>
  expect.poll(async () => JSON.stringify((await dumpDatabase(page)).events)).toContain(text);

async function leaveWorkUnfinished(page: Page): Promise<void> {
  for (const question of ['Is a*b*c <br> $5 or $6?', 'A majority of five is {{c1::three}}.']) {
    await fillNewCard(page, question, '# of nodes');
    await saveCard(page);
  }
  await open(page, CRAM_PATH);
  await buttonNamed(page, 'Show answer').tap();
  await waitForReadingTime(page);
  await buttonNamed(page, 'Knew it').tap();
  await expect(reviewCounter(page)).toHaveText(/^1 of \d+ known$/);

  await open(page, PUZZLE_PATH);
  await buttonNamed(page, 'Skip this').tap();
  await buttonNamed(page, 'Play without a guess').tap();
  await makeMove(page, /pays 20/);
  await makeMove(page, /reaches Shop/);
  await makeMove(page, /times out/);
  await expectSaved(page, 'puzzleSolved');
  await open(page, PUZZLE_PATH);
  await buttonNamed(page, 'Play without a guess').tap();
  await makeMove(page, /pays 20/);
  await makeMove(page, /reaches Shop/);
  await expect(page.getByText('customer charged, reached')).toBeVisible();

  await open(page, LESSON_PATH);
  await page.getByRole('button', { name: /^Go to step 4/ }).tap();
  await buttonNamed(page, 'Bookmark a paragraph').tap();
  await buttonNamed(page, 'Bookmark this paragraph').first().tap();
  await page.getByRole('textbox', { name: 'Your note' }).fill('Our billing job needs this.');
  await page.getByRole('textbox', { name: 'Your note' }).blur();
  await expectSaved(page, 'Our billing job needs this.');
}

async function finishCheck(page: Page, module: string): Promise<void> {
  const bank = readCheckBank(module);
  for (;;) {
    const attempt = findOpenAttempt((await readStoredRows(page, 'check')).filter((row) => row.module === module));
    const nextItem = attempt && findNextItem(replaceRemovedItems(attempt, bank), bank);
    if (!nextItem) return;
    await answerItem(
      page,
      bank.items.find(({ id }) => id === nextItem.id) ?? buildDrillFromMetadata(nextItem),
      true,
      'Sure',
    );
    await expect(page.getByRole('img', { name: `${attempt.answers.length + 1} answered` })).toBeVisible();
    await page.getByRole('button', { name: /^(Next|See results|See the result)$/ }).tap();
  }
}

test(
  'everything that a learner has finished or started in 3c1a735d carries over after the update',
  olderReleasesTag,
  async ({ page, context }) => {
    await context.clock.setFixedTime(studiedMorning);
    await restoreBackup(page, site.url, sample('weeks-3c1a735d.jsonl'));
    await waitForInstall(page);
    await leaveWorkUnfinished(page);
    const { events } = await dumpDatabase(page);
    const dueDaysBefore = await readDueDays(page);

    await open(page, '');
    await site.replace(thisVersion);
    expect(await checkForNewVersion(page)).toBe(true);
    await updatePrompt(page).tap();
    await expectRunningBuild(page, thisVersion);
    await context.setOffline(true);

    const lessonLink = page.locator(`main section li a[href$="${LESSON_PATH}"]`);
    await expect(lessonLink).toContainText(/Step \d of/);
    expect((await dumpDatabase(page)).events).toEqual(events);
    expect(await readDueDays(page)).toEqual(dueDaysBefore);
    // Today only knows the saved step number, which the lesson then corrects, so at first the two only agree on the
    // total.
    const stepCount = /Step \d of (\d+)/.exec(await lessonLink.innerText())?.[1];
    await lessonLink.tap();
    // In the old release, step 4 was about ZooKeeper, so the learner resumes at this version's first step on that
    // topic.
    await expect(page.locator('[data-opens-step]')).toContainText('ZooKeeper');
    await expect(stepIndicator(page)).toHaveAccessibleName(`Step 3 of ${stepCount}`);
    await buttonNamed(page, 'Open your bookmark').tap();
    await expect(page.getByRole('textbox', { name: 'Your note' })).toHaveValue('Our billing job needs this.');
    // The first answer saves the corrected position, and from then on Today shows the same step as the lesson.
    await open(page, LESSON_PATH);
    await expect(stepIndicator(page)).toHaveAccessibleName(`Step 3 of ${stepCount}`);
    await giveAnyAnswer(page);
    await expectSaved(page, '"stepIndex":2');
    await open(page, '');
    await expect(lessonLink).toContainText(`Step 3 of ${stepCount}`);

    await open(page, 'learn/');
    await expect(page.getByText('5.1 · passed, 9 of 10')).toBeVisible();
    await expect(await openOwnCard(page, 'Is a*b*c')).toContainText('Is a*b*c <br> $5 or $6?');
    await expect(await openOwnCard(page, 'A majority of five')).toContainText('three');
    await open(page, CRAM_PATH);
    await expect(reviewCounter(page)).toHaveText(/^1 of \d+ known$/);
    await open(page, PUZZLE_PATH);
    await expect(page.getByText('customer charged, reached')).toBeVisible();
    await open(page, 'puzzles/');
    await expect(page.getByText('1 of 3 solved').first()).toBeVisible();
    await open(page, 'questions/review/');
    await expect(page.getByText('Checkout of the web shop').first()).toBeVisible();

    await context.clock.setFixedTime(studiedMorning.getTime() + 600_000);
    await open(page, 'check/5.2/#continue');
    await finishCheck(page, '5.2');
    await expect(page.getByRole('heading', { name: 'Passed: 9 of 10' })).toBeVisible();
    await open(page, '');
    await expect(page.getByRole('link', { name: /^Check 5.2 Passed · 9 of 10/ })).toBeVisible();
  },
);
