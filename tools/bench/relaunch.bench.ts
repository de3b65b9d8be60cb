/**
 * Measures the wait that a learner has every day: launching the installed app, offline, in a browser that has just
 * started.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, type Page } from '@playwright/test';
import { waitForRememberedDays, waitForSnapshot, openApp, restoreBackup } from '#tests/support/browser.ts';
import { LAST_RELEASE } from '#tests/support/other-commits.ts';
import { type BenchContext, getBenchLaunchOptions, withServedFolder } from './bench-run.ts';
import { type DailyStartTimes, timeDailyStart } from './daily-start.ts';
import type { BenchResult } from './measure.ts';
import { createReturningLearnerBackup } from './returning-learner.ts';
import { phonePageOptions, throttleCpu } from './throttle.ts';
import { addStopwatch } from './stopwatch.ts';
import { buildComparisonRows, measureInTurns } from './turns.ts';
import { type BenchSite, prepareBenchSites } from './versions.ts';
import { createYearLearnerBackup } from './year-learner.ts';

interface Device {
  readonly name: string;
  /** The folder of the device's browser profile. */
  readonly profile: string;
  /** The URL that the app was installed from. Its server has since been stopped. */
  readonly url: string;
}

const BASELINE_NAME = 'a bare page';
/** The highest acceptable ratio to the last release's time. */
const goals = { [LAST_RELEASE]: 1 };

export async function* benchRelaunch(bench: BenchContext): AsyncIterable<BenchResult> {
  const { loads } = bench.effort;
  const sites = [...prepareBenchSites(bench), { name: BASELINE_NAME, root: join(bench.root, 'tools/bench/bare') }];
  const devices = await installAll(
    join(bench.tempFolder, 'usual'),
    sites,
    await createReturningLearnerBackup(bench.root),
  );
  // A warm-up start that isn't counted, because the browser compiles and caches the scripts the first time.
  if (loads > 1) await measureInTurns(devices, 1, timeRelaunch);
  const series = await measureInTurns(devices, loads, timeRelaunch);
  const buildRows = (what: string, key: keyof DailyStartTimes, rowGoals = {}) =>
    buildComparisonRows(`offline relaunch, 4× CPU: ${what}`, series, (times) => times[key], rowGoals);
  yield* buildRows('first paint', 'firstPaint');
  yield* buildRows('Today offers the review', 'today', goals);
  yield* buildRows('tapping at once, the first card works', 'card', goals);
  yield* buildRows('showing its answer at once, it can be graded', 'grades');
}

/** Measures how quickly the app starts for a learner with a year's log: normally, and after an update. */
export async function* benchLongLog(bench: BenchContext): AsyncIterable<BenchResult> {
  const turns = Math.min(bench.effort.loads, 5);
  const devices = await installAll(
    join(bench.tempFolder, 'year'),
    prepareBenchSites(bench),
    await createYearLearnerBackup(bench),
  );
  for (const [what, timeStart] of Object.entries({
    'offline relaunch': timeRelaunch,
    'start after an update': timeStartAfterUpdate,
  })) {
    // The warm-up start isn't counted here either. The update case always needs one, to mark the rows as outdated for
    // its first turn.
    if (turns > 1 || timeStart === timeStartAfterUpdate) await measureInTurns(devices, 1, timeStart);
    const series = await measureInTurns(devices, turns, timeStart);
    yield* buildComparisonRows(
      `after a year, ${what}, 4× CPU: Today offers the review`,
      series,
      ({ today }) => today,
      goals,
    );
    yield* buildComparisonRows('  tapping at once, the first card works', series, ({ card }) => card, goals);
  }
}

/** Installs each site in its own browser profile, and restores this backup in the app. */
async function installAll(folder: string, sites: readonly BenchSite[], backup: string): Promise<readonly Device[]> {
  const devices: Device[] = [];
  for (const { name, root } of sites) {
    const profile = `${folder}-${devices.length}`;
    const url = await withServedFolder(root, async (baseUrl) => {
      await withProfilePage(profile, (page) =>
        name === BASELINE_NAME ? installBaseline(page, baseUrl) : installApp(page, root, baseUrl, backup),
      );
      return baseUrl;
    });
    devices.push({ name, profile, url });
  }
  return devices;
}

async function withProfilePage<Value>(profile: string, callback: (page: Page) => Promise<Value>): Promise<Value> {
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
async function installApp(page: Page, siteFolder: string, baseUrl: string, backup: string): Promise<void> {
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

async function installBaseline(page: Page, baseUrl: string): Promise<void> {
  await timeDailyStart(page, baseUrl);
  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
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

async function timeOfflineStart(page: Page, url: string): Promise<DailyStartTimes> {
  await page.context().setOffline(true);
  await throttleCpu(page);
  return timeDailyStart(page, url);
}

const timeRelaunch = ({ profile, url }: Device): Promise<DailyStartTimes> =>
  withProfilePage(profile, (page) => timeOfflineStart(page, url));

/**
 * Times a start without Today's cached first paint (`quorum.days`), as after an update. It then marks the rows as
 * computed by an older version, so that the next start has to rebuild them.
 */
const timeStartAfterUpdate = ({ profile, url }: Device): Promise<DailyStartTimes> =>
  withProfilePage(profile, async (page) => {
    await page.addInitScript(() => localStorage.removeItem('quorum.days'));
    const times = await timeOfflineStart(page, url);
    await page.evaluate(async () => {
      const openRequest = indexedDB.open('quorum');
      await new Promise((resolve) => openRequest.addEventListener('success', resolve));
      const metaStore = openRequest.result.transaction('meta', 'readwrite').objectStore('meta');
      const headRequest = metaStore.get('head');
      headRequest.addEventListener('success', () => metaStore.put({ ...headRequest.result, projection: 0 }, 'head'));
      await new Promise((resolve) => metaStore.transaction.addEventListener('complete', resolve));
    });
    return times;
  });
