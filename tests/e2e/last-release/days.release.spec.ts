/** Two devices have the last release installed and sync with each other. They're updated two days apart. */
import type { Page } from '@playwright/test';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { isLastReleaseMissing } from '#tests/support/other-commits.ts';
import { expectFocusOn } from '../support/announcements.ts';
import { expect, open, waitForInstall } from '../support/app-test.ts';
import { lastRelease, thisVersion } from '../support/builds.ts';
import { caseStep, readOpenCase, submitCase } from '../support/case-taker.ts';
import { dumpDatabase, readStoredRow, readStoredRows } from '../support/database.ts';
import { test } from '../support/devices-test.ts';
import { fixCheckSeed } from '../support/fixed-seed.ts';
import { takeCheck } from '../support/follow-main-button.ts';
import { importFile } from '../support/import-file.ts';
import { chooseMinutes, gradeCard, readSection, waitForReadingTime } from '../support/learner.ts';
import { buttonNamed, openOwnCard } from '../support/own-cards.ts';
import { takeExam, takeQuiz } from '../support/quiz-taker.ts';
import {
  checkForNewVersion,
  expectRunningBuild,
  serveReplaceable,
  updatePrompt,
  type ReplaceableSite,
} from '../support/replaceable-site.ts';
import { restoreStudiedWeeks, studiedMorning } from '../support/studied-weeks.ts';
import { joinSync, syncBothDevices, syncNow } from '../support/syncing.ts';

interface InstalledDevice {
  readonly page: Page;
  /** Each device has its own copy of the site, so that it can be updated by itself. */
  readonly site: ReplaceableSite;
}

async function update({ page, site }: InstalledDevice): Promise<void> {
  await open(page, '');
  await site.replace(thisVersion);
  expect(await checkForNewVersion(page)).toBe(true);
  await updatePrompt(page).tap();
  await expectRunningBuild(page, thisVersion);
}

async function gradeOneCard(page: Page): Promise<void> {
  await open(page, 'review/');
  // A missed question comes before the cards.
  const skipButton = page.getByRole('button', { name: 'Show the card instead' });
  await skipButton.or(page.getByRole('button', { name: 'Show answer' })).waitFor();
  if (await skipButton.isVisible()) await skipButton.click();
  await gradeCard(page, 'Good');
}

/** Gets a case wrong, and returns the path of its verdict. */
async function missCase(page: Page): Promise<string> {
  await open(page, 'questions/cases/');
  await buttonNamed(page, 'Start').click();
  const item = await readOpenCase(page);
  await submitCase(page, { item, isCorrect: false });
  await expectFocusOn(page, /^Not quite\./);
  return `questions/cases/#${item.id}`;
}

async function explainRaft(page: Page): Promise<void> {
  await open(page, 'concepts/raft/explain/');
  for (const name of ['Compare my answer', 'None of these']) {
    await buttonNamed(page, name).waitFor();
    await waitForReadingTime(page);
    await buttonNamed(page, name).click();
  }
  await expectFocusOn(page, /^You covered 0 of/);
}

/** Returns whether the course record shows each module as passed. */
async function readPassedModules(page: Page): Promise<readonly boolean[]> {
  await open(page, 'you/record/');
  await page.getByText(/^This record is self-assessed/).waitFor();
  const links = page.getByRole('list', { name: 'Modules' }).locator('a[href^="/learn/"]');
  return (await links.allTextContents()).map((text) => /(?<!not )passed/i.test(text));
}

const listReadSections = async (page: Page): Promise<readonly string[]> =>
  (await readStoredRows(page, 'section')).filter(({ isRead }) => isRead).map(({ section }) => section);

test('two synced devices keep their settings, a deck and every kind of practice through their updates', async ({
  browser,
  code,
}) => {
  test.skip(isLastReleaseMissing(), 'The history does not have the last release.');
  test.setTimeout(600_000);
  const createDevice = async (): Promise<InstalledDevice> => {
    const site = await serveReplaceable(lastRelease);
    const context = await browser.newContext({ baseURL: site.url });
    await fixCheckSeed(context);
    return { site, page: await context.newPage() };
  };
  const devices = [await createDevice(), await createDevice()] as const;
  const [{ page: phone }, { page: laptop }] = devices;
  const goToDay = (day: number) =>
    Promise.all(devices.map(({ page }) => page.clock.setFixedTime(studiedMorning.getTime() + day * DAY_MS)));
  const syncAll = async () => {
    await open(laptop, 'you/sync/');
    await syncNow(laptop);
    await syncBothDevices(phone, laptop);
  };
  let casePath = '';
  try {
    await test.step('on the last release, the phone imports a deck, and sets its minutes and a deadline', async () => {
      await goToDay(0);
      await restoreStudiedWeeks(phone, '');
      await importFile(phone, 'units.md', 'Q: Seconds in a day?\nA: 86400\n\nQ: What is a WAL?\nA: A log');
      await open(phone, 'minutes/');
      await chooseMinutes(phone, 30);
      await open(phone, 'you/settings/#deadline');
      await phone.getByLabel('Ready by').fill('2026-04-08');
      await expect(phone.getByText(/8 April/).first()).toBeVisible();
      for (const { page } of devices) {
        await joinSync(page, code);
        await waitForInstall(page);
      }
    });

    await test.step('the phone updates, takes a quiz, a check, a case and a prompt, while the laptop reviews', async () => {
      await goToDay(1);
      await update(devices[0]);
      await open(phone, 'quiz/raft/');
      await takeQuiz(phone, 1);
      await open(phone, 'check/5.1/');
      await takeCheck(phone, '5.1', 4);
      casePath = await missCase(phone);
      await explainRaft(phone);
      await gradeOneCard(laptop);
      await syncAll();
      for (const { page } of devices) expect(await readPassedModules(page)).toEqual([false, false, false]);
    });

    await test.step('the laptop gets the phone’s new minutes, and the section that it reads', async () => {
      await open(phone, 'minutes/');
      await expect(phone.getByRole('radio', { checked: true })).toHaveAccessibleName(/^30 minutes/);
      await chooseMinutes(phone, 5);
      await buttonNamed(phone, 'Keep 5').tap();
      await expect(phone.getByRole('link', { name: 'Change the date' })).toBeVisible();
      await readSection(phone, 'learn/5.1/when-the-network-splits/');
      await syncAll();
      expect(await listReadSections(laptop)).toContain('when-the-network-splits');
      expect(await listReadSections(laptop)).toEqual(await listReadSections(phone));
      await open(laptop, 'minutes/');
      await expect(laptop.getByRole('radio', { checked: true })).toHaveAccessibleName(/^5 minutes/);
    });

    await test.step('the phone passes the check and takes the exam, while the laptop reviews', async () => {
      await goToDay(2);
      await gradeOneCard(laptop);
      await open(phone, 'check/5.1/');
      await takeCheck(phone, '5.1', 0);
      await open(phone, 'exam/');
      await takeExam(phone, 3);
      await syncAll();
      for (const { page } of devices) expect(await readPassedModules(page)).toEqual([true, false, false]);
    });

    await test.step('once the laptop has updated too, both have the same progress, even offline', async () => {
      await goToDay(3);
      const { events } = await dumpDatabase(phone);
      await update(devices[1]);
      for (const { page } of devices) {
        await page.context().setOffline(true);
        await open(page, '');
        await expect(page.getByText(/8 April/).first()).toBeVisible();
        await expect(page.getByRole('link', { name: 'Change the date' })).toBeVisible();
        expect(await readStoredRow(page, 'settings', 'all')).toMatchObject({ minutesPerDay: 5 });
        await open(page, 'you/');
        await expect(page.getByText('17 of 20').first()).toBeVisible();
        await expect(await openOwnCard(page, 'What is a WAL?')).toContainText('A log');
        await open(page, casePath);
        await expect(caseStep(page, 'verdict')).toContainText('Not quite.');
        const cardRows = await readStoredRows(page, 'card');
        expect(cardRows.filter(({ card }) => card.startsWith('explain:raft/'))).toMatchObject([{ reps: 1 }]);
        expect((await dumpDatabase(page)).events).toEqual(events);
      }
      expect((await dumpDatabase(laptop)).rows).toEqual((await dumpDatabase(phone)).rows);
    });
  } finally {
    await Promise.all(devices.flatMap(({ page, site }) => [page.context().close(), site.close()]));
  }
});
