/** Installs the app in a browser profile, and times how long it takes to start from there. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, type Page } from '@playwright/test';
import { waitForRememberedDays, waitForSnapshot, openApp, restoreBackup } from '#tests/support/browser.ts';
import { getBenchLaunchOptions } from './bench-run.ts';
import { type DailyStartTimes, timeDailyStart } from './daily-start.ts';
import { addStopwatch } from './stopwatch.ts';
import { phonePageOptions, throttleCpu } from './throttle.ts';

export interface BenchDevice {
  readonly name: string;
  /** The folder of the device's browser profile. */
  readonly profile: string;
  /** The URL that the app was installed from. Its server has since been stopped. */
  readonly url: string;
}

/** Starts a browser with this profile folder, and closes it once `callback` has settled. */
export async function withProfilePage<Value>(
  profile: string,
  callback: (page: Page) => Promise<Value>,
): Promise<Value> {
  const context = await chromium.launchPersistentContext(profile, {
    ...(await getBenchLaunchOptions()),
    ...phonePageOptions,
  });
  try {
    const page = context.pages()[0] ?? (await context.newPage());
    page.setDefaultTimeout(240_000);
    await addStopwatch(page);
    return await callback(page);
  } finally {
    await context.close();
  }
}

/**
 * Sets the device up as it would be after a day of study: the app and the log are stored, and the app has finished its
 * background work.
 */
export async function installApp(page: Page, siteFolder: string, baseUrl: string, backup: string): Promise<void> {
  const isFirstRelease = !existsSync(join(siteFolder, 'you/settings'));
  await (isFirstRelease ? restoreInFirstRelease : restoreBackup)(page, baseUrl, backup);
  await page.evaluate(async () => {
    await navigator.serviceWorker.ready;
    // Otherwise, Today in some older releases would assume that this learner moves backup files between devices.
    localStorage.removeItem('quorum.carries-files');
  });
  // Only some releases cache Today's first paint for the coming days (the "remembered days").
  if (readFileSync(join(siteFolder, 'boot.js'), 'utf8').includes('quorum.days')) await waitForRememberedDays(page);
  await timeDailyStart(page, baseUrl);
  if (!isFirstRelease) await waitForSnapshot(page);
}

export async function timeOfflineStart(page: Page, url: string): Promise<DailyStartTimes> {
  await page.context().setOffline(true);
  await throttleCpu(page);
  return timeDailyStart(page, url);
}

/** The first release had its settings on the You page, and restored a backup without asking. */
async function restoreInFirstRelease(page: Page, baseUrl: string, backup: string): Promise<void> {
  const entryCountRow = page.locator('dl > div', { hasText: 'Entries in your log' });
  await openApp(page, `${baseUrl}you/`);
  await entryCountRow.waitFor();
  const file = { name: 'quorum.jsonl', mimeType: 'application/jsonl', buffer: Buffer.from(backup) };
  await page.locator('input[type=file]').setInputFiles(file);
  await entryCountRow.filter({ hasText: /log\s*[1-9]/ }).waitFor();
}
