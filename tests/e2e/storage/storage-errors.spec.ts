/** If the database is blocked or too new, or the device is out of space, the app says so and loses nothing. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { databaseVersion } from '#device/storage/database/database-version.ts';
import { shippedSchemas } from '#tests/device/storage/database/shipped-schemas.ts';
import { expect, open, waitForAppStart, test } from '../support/app-test.ts';
import {
  reviewCounter,
  gradeButton,
  gradeCard,
  currentReviewCard,
  openReview,
  showAnswer,
} from '../support/learner.ts';
import { buttonNamed, writeCardWithImage } from '../support/own-cards.ts';
import { createProfile } from '../support/profile.ts';
import { restoreStudiedWeeks, studiedMorning } from '../support/studied-weeks.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';
import { firstQuestionOption } from '../support/first-question.ts';

/** Opens the database at `version` from a page without the app, and keeps it open as a frozen tab would. */
async function holdDatabase(page: Page, siteUrl: string, version: number): Promise<void> {
  await page.goto(`${siteUrl}version.json`);
  await page.evaluate(
    (targetVersion) =>
      new Promise<void>((resolve, reject) => {
        const request = indexedDB.open('quorum', targetVersion);
        request.addEventListener('upgradeneeded', () =>
          request.result.createObjectStore(`kept-${targetVersion}`).put('kept', 1),
        );
        request.addEventListener('error', () => reject(request.error));
        request.addEventListener('success', () => {
          Object.assign(window, { held: request.result });
          resolve();
        });
      }),
    version,
  );
}

test('if an older tab blocks the database, the app says so, and works once that tab is closed', async ({
  page,
  context,
  site,
}) => {
  const olderTab = await context.newPage();
  await holdDatabase(olderTab, site.url, 1);
  await open(page, '');
  const blockedNotice = page.locator('main').getByText('Close any other Quorum tabs');
  // The app waits five seconds for the other tab, so the test moves its clock forward.
  await expect(async () => {
    await page.clock.runFor(2000);
    await expect(blockedNotice).toBeVisible({ timeout: 500 });
  }).toPass();
  await olderTab.close();
  await page.getByRole('button', { name: 'Try again' }).click();
  await expect(blockedNotice).toBeHidden();
  await firstQuestionOption(page, true).click();
  await expect.poll(async () => (await dumpDatabase(page)).events.length).toBe(1);
});

test('a database from a newer version is left untouched, and the app says so', async ({ page, context, site }) => {
  const newerTab = await context.newPage();
  await holdDatabase(newerTab, site.url, 1_000_000);
  await newerTab.close();
  for (const path of ['', 'review/', 'learn/5.1/two-machines-is-enough/', 'you/', 'you/settings/']) {
    await open(page, path);
    await expect(page.locator('main').getByText(/written by a newer version/)).toBeVisible();
  }
  const versionAndValue = await page.evaluate(
    () =>
      new Promise((resolve) => {
        const request = indexedDB.open('quorum');
        request.addEventListener('success', () => {
          const readRequest = request.result.transaction('kept-1000000').objectStore('kept-1000000').get(1);
          readRequest.addEventListener('success', () => resolve([request.result.version, readRequest.result]));
        });
      }),
  );
  expect(versionAndValue).toEqual([1_000_000, 'kept']);
});

test('when the device is out of space, an answer stays on screen and is saved once there’s space', async ({
  contextOptions,
  launchOptions,
  site,
}) => {
  const profile = await createProfile({ ...launchOptions, ...contextOptions, baseURL: site.url });
  try {
    const setupContext = await profile.start(studiedMorning);
    await restoreStudiedWeeks(await setupContext.newPage(), site.url);
    await setupContext.close();
    // Chromium applies the quota to a new browser process from its first write, but never to an incognito context.
    const context = await profile.start(studiedMorning);
    await gradeWhileFull(await context.newPage(), new URL(site.url).origin);
    await context.close();
  } finally {
    await profile.remove();
  }
});

async function gradeWhileFull(page: Page, origin: string): Promise<void> {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 1 });
  await openReview(page);
  const eventCountBefore = (await dumpDatabase(page)).events.length;
  await expect(reviewCounter(page)).toHaveText(/^1 of /);
  const outOfSpaceNotice = page.locator('main').getByText(/out of space.*hasn’t been saved/);
  await showAnswer(page);
  await gradeButton(page, 'Good').click();
  await expect(outOfSpaceNotice).toBeVisible();
  await page.getByRole('button', { name: 'Try again' }).click();
  await expect(outOfSpaceNotice).toBeVisible();
  await expect(reviewCounter(page)).toHaveText(/^1 of /);
  expect((await dumpDatabase(page)).events).toHaveLength(eventCountBefore);

  await devTools.send('Storage.overrideQuotaForOrigin', { origin });
  await page.getByRole('button', { name: 'Try again' }).click();
  await expect(reviewCounter(page)).toHaveText(/^2 of /);
  await expect(outOfSpaceNotice).toHaveCount(0);
  expect((await dumpDatabase(page)).events).toHaveLength(eventCountBefore + 1);
  await gradeCard(page, 'Good');
}

test('a save that fails at the bottom of a long screen is reported without scrolling', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 480 });
  await open(page, 'concepts/latency/explain/');
  await page.getByRole('textbox').waitFor();
  await page.evaluate(() => {
    IDBObjectStore.prototype.add = () => {
      throw new DOMException('The disk is full.', 'QuotaExceededError');
    };
  });
  await page.keyboard.type('A\n'.repeat(10));
  await expect(page.locator('main').getByText(/out of space/)).toBeInViewport({ ratio: 1 });
  await buttonNamed(page, 'Try again').tap({ trial: true, scroll: 'none' });
});

/** Leaves the database as the previous projection version would have, but without rows, so that an update needs space. */
async function downgradeDatabase(page: Page): Promise<void> {
  await page.goto('version.json');
  const { events } = await dumpDatabase(page);
  const { create } = shippedSchemas.at(-1)!;
  await page.evaluate(`new Promise((resolve) => {
    indexedDB.deleteDatabase('quorum');
    const request = indexedDB.open('quorum', ${databaseVersion - 1});
    request.onupgradeneeded = () => (${create.toString()})(request.result, ${JSON.stringify(events)});
    request.onsuccess = () => resolve(request.result.close());
  }).then(() => localStorage.setItem('quorum.log', 'veteran'))`);
}

test('without space to finish an update, the app says so, and can still save a backup and delete everything', async ({
  contextOptions,
  launchOptions,
  site,
}) => {
  const profile = await createProfile({ ...launchOptions, ...contextOptions, baseURL: site.url });
  try {
    const setupContext = await profile.start(studiedMorning);
    const setupPage = await setupContext.newPage();
    await writeCardWithImage(setupPage, 'Which term?', 'This one:', 1);
    await downgradeDatabase(setupPage);
    await setupContext.close();

    const context = await profile.start(studiedMorning);
    const page = await context.newPage();
    const devTools = await context.newCDPSession(page);
    await devTools.send('Storage.overrideQuotaForOrigin', { origin: new URL(site.url).origin, quotaSize: 1 });
    await open(page, '');
    await expect(page.locator('main').getByText('Quorum can’t finish updating')).toBeVisible();
    await expect(page.getByText('Reloading your progress')).toBeHidden();
    await page.getByRole('link', { name: 'Go to backups' }).click();
    const [download] = await Promise.all([page.waitForEvent('download'), buttonNamed(page, 'Save a backup').click()]);
    const [image, log] = Object.entries(unzipSync(await readFile(await download.path())));
    expect(image?.[0]).toMatch(/^pictures\//);
    expect(new TextDecoder().decode(log?.[1])).toContain('Which term?');

    await deleteEverything(page);
    await expect(page.locator('main')).not.toContainText(
      /Your progress is still here|Saved answers and changes\s*[1-9]/,
    );
    await devTools.send('Storage.overrideQuotaForOrigin', { origin: new URL(site.url).origin });
    await open(page, '');
    await expect(page.locator('[data-visitor=first]')).toBeVisible();
    await expect.poll(async () => (await dumpDatabase(page)).events).toEqual([]);
    await context.close();
  } finally {
    await profile.remove();
  }
});

/** Chooses a backup file, as a learner would in the system's file dialog. */
const chooseBackupFile = (page: Page, text: string) =>
  page
    .locator('input[type=file]')
    .setInputFiles({ name: 'quorum.jsonl', mimeType: 'text/plain', buffer: Buffer.from(text) });
const confirmRestore = (page: Page) =>
  page.getByRole('dialog').getByRole('button', { name: 'Restore progress' }).click();

async function saveBackup(page: Page): Promise<string> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save a backup', exact: true }).click(),
  ]);
  expect(download.suggestedFilename()).toBe('quorum-distributed-systems-2026-03-18.jsonl');
  return readFile(await download.path(), 'utf8');
}

async function deleteEverything(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Delete everything…' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete everything' }).click();
  await expect(page.getByText('Everything has been deleted from this device.').first()).toBeVisible();
}

test('a backup restores everything after the learner has deleted it', async ({ page, site }) => {
  await restoreStudiedWeeks(page, site.url);
  await open(page, 'you/settings/');
  const originalDatabase = await dumpDatabase(page);
  const backup = await saveBackup(page);
  await deleteEverything(page);
  const emptyDatabase = await dumpDatabase(page);
  expect(emptyDatabase.events).toEqual([]);
  expect(emptyDatabase.rows).toEqual([]);

  await chooseBackupFile(page, backup);
  await confirmRestore(page);
  await expect(
    page.getByText(`Progress restored (${originalDatabase.events.length} answers and changes).`).first(),
  ).toBeVisible();
  const restoredDatabase = await dumpDatabase(page);
  expect(restoredDatabase.events).toEqual(originalDatabase.events);
  expect(restoredDatabase.rows).toEqual(originalDatabase.rows);

  await chooseBackupFile(page, backup);
  await confirmRestore(page);
  await expect(page.getByText('Nothing was added, because everything').first()).toBeVisible();
  expect(await dumpDatabase(page)).toEqual(restoredDatabase);
  await page.reload();
  await waitForAppStart(page);
  await openReview(page);
  await expect(currentReviewCard(page)).toBeVisible();
});
