/** Measures the wait that a learner has every day: the installed app, offline, in a browser that has just started. */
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
  readonly profile: string;
  /** Where the app was installed from. Nothing answers there any more. */
  readonly url: string;
}

const BARE = 'a bare page';
const goals = { [LAST_RELEASE]: 1 };

export async function* benchRelaunch(bench: BenchContext): AsyncIterable<BenchResult> {
  const { loads } = bench.effort;
  const sites = [...prepareBenchSites(bench), { name: BARE, root: join(bench.root, 'tools/bench/bare') }];
  const devices = await installAll(join(bench.folder, 'usual'), sites, await createReturningLearnerBackup(bench.root));
  // The first start does not count, because the browser compiles the scripts then and keeps the result.
  if (loads > 1) await measureInTurns(devices, 1, relaunch);
  const starts = await measureInTurns(devices, loads, relaunch);
  const rows = (what: string, key: keyof DailyStartTimes, ownGoals = {}) =>
    buildComparisonRows(`offline relaunch, 4× CPU: ${what}`, starts, (start) => start[key], ownGoals);
  yield* rows('first paint', 'firstPaint');
  yield* rows('Today offers the review', 'today', goals);
  yield* rows('tapping at once, the first card works', 'card', goals);
  yield* rows('showing its answer at once, it can be graded', 'grades');
}

export async function* benchLongLog(bench: BenchContext): AsyncIterable<BenchResult> {
  const turns = Math.min(bench.effort.loads, 5);
  const devices = await installAll(
    join(bench.folder, 'year'),
    prepareBenchSites(bench),
    await createYearLearnerBackup(bench),
  );
  for (const [what, start] of Object.entries({ 'offline relaunch': relaunch, 'start after an update': startUpdated })) {
    // The first start does not count here either, and it leaves the rows out of date for the first update.
    if (turns > 1 || start === startUpdated) await measureInTurns(devices, 1, start);
    const starts = await measureInTurns(devices, turns, start);
    yield* buildComparisonRows(
      `after a year, ${what}, 4× CPU: Today offers the review`,
      starts,
      ({ today }) => today,
      goals,
    );
    yield* buildComparisonRows('  tapping at once, the first card works', starts, ({ card }) => card, goals);
  }
}

/** Installs every site in a profile of its own, and gives the app this backup. */
async function installAll(folder: string, sites: readonly BenchSite[], backup: string): Promise<readonly Device[]> {
  const devices: Device[] = [];
  for (const { name, root } of sites) {
    const profile = `${folder}-${devices.length}`;
    const url = await withServedFolder(root, async (base) => {
      await inBrowser(profile, (page) => (name === BARE ? installBare(page, base) : install(page, root, base, backup)));
      return base;
    });
    devices.push({ name, profile, url });
  }
  return devices;
}

async function inBrowser<Value>(profile: string, use: (page: Page) => Promise<Value>): Promise<Value> {
  const context = await chromium.launchPersistentContext(profile, {
    ...(await getBenchLaunchOptions()),
    ...phonePageOptions,
  });
  try {
    const page = context.pages()[0] ?? (await context.newPage());
    page.setDefaultTimeout(240_000);
    await addStopwatch(page);
    return await use(page);
  } finally {
    await context.close();
  }
}

/** Leaves the device as after a day of study: the app and the log are stored, and the app has done its chores. */
async function install(page: Page, site: string, base: string, backup: string): Promise<void> {
  const isFirstRelease = !existsSync(join(site, 'you/settings'));
  await (isFirstRelease ? restoreInFirstRelease : restoreBackup)(page, base, backup);
  await page.evaluate(async () => {
    await navigator.serviceWorker.ready;
    // Otherwise, Today would take this learner for one who carries files between devices.
    localStorage.removeItem('quorum.carries-files');
  });
  if (readFileSync(join(site, 'boot.js'), 'utf8').includes('quorum.days')) await waitForRememberedDays(page);
  await timeDailyStart(page, base);
  if (!isFirstRelease) await waitForSnapshot(page);
}

async function installBare(page: Page, base: string): Promise<void> {
  await timeDailyStart(page, base);
  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
}

/** The first release had its settings on the page You, and restored a backup without asking. */
async function restoreInFirstRelease(page: Page, base: string, backup: string): Promise<void> {
  const entries = page.locator('dl > div', { hasText: 'Entries in your log' });
  await openApp(page, `${base}you/`);
  await entries.waitFor();
  const file = { name: 'quorum.jsonl', mimeType: 'application/jsonl', buffer: Buffer.from(backup) };
  await page.locator('input[type=file]').setInputFiles(file);
  await entries.filter({ hasText: /log\s*[1-9]/ }).waitFor();
}

async function timeOffline(page: Page, url: string): Promise<DailyStartTimes> {
  await page.context().setOffline(true);
  await throttleCpu(page);
  return timeDailyStart(page, url);
}

const relaunch = ({ profile, url }: Device): Promise<DailyStartTimes> =>
  inBrowser(profile, (page) => timeOffline(page, url));

/** Starts without the remembered days, as a new version does, and then marks the rows as those of an older version. */
const startUpdated = ({ profile, url }: Device): Promise<DailyStartTimes> =>
  inBrowser(profile, async (page) => {
    await page.addInitScript(() => localStorage.removeItem('quorum.days'));
    const start = await timeOffline(page, url);
    await page.evaluate(async () => {
      const opening = indexedDB.open('quorum');
      await new Promise((resolve) => opening.addEventListener('success', resolve));
      const meta = opening.result.transaction('meta', 'readwrite').objectStore('meta');
      const head = meta.get('head');
      head.addEventListener('success', () => meta.put({ ...head.result, projection: 0 }, 'head'));
      await new Promise((resolve) => meta.transaction.addEventListener('complete', resolve));
    });
    return start;
  });
