/**
 * Measures the first start after an update, for a learner with a year's log. Each version is installed over the release
 * before it, so the time includes whatever that update has to do, such as upgrading the database and rebuilding rows.
 */
import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { assert } from '#base/assert.ts';
import { serve } from '#build/hosting/serve.mjs';
import { removeProfiles } from '#tests/support/browser-profile.ts';
import { ensureCommitSite, LAST_RELEASE, RELEASE_BEFORE_LAST, resolveCommit } from '#tests/support/other-commits.ts';
import { type BenchContext, withServedFolder } from './bench-run.ts';
import { type DailyStartTimes, timeDailyStart } from './daily-start.ts';
import { type BenchDevice, installApp, timeOfflineStart, withProfilePage } from './installed-app.ts';
import type { BenchResult } from './measure.ts';
import { buildComparisonRows, measureInTurns } from './turns.ts';
import { prepareBenchSites } from './versions.ts';
import { createYearLearnerBackup } from './year-learner.ts';

const MAX_TURNS = 9;

export async function* benchUpdate(bench: BenchContext): AsyncIterable<BenchResult> {
  const backup = await createYearLearnerBackup(bench.root, bench.effort.scale);
  // Each device has downloaded the site in its `root`, and will switch to it the next time it starts.
  const devices: BenchDevice[] = [];
  if (resolveCommit(LAST_RELEASE) === undefined) return console.log(`  The history does not have ${LAST_RELEASE}.`);
  for (const site of prepareBenchSites(bench)) {
    const oldRoot = ensureCommitSite(site.commit === LAST_RELEASE ? RELEASE_BEFORE_LAST : LAST_RELEASE);
    const profile = join(bench.tempFolder, `update-${devices.length}`);
    const url = await installWithUpdate(profile, oldRoot, site.root, backup);
    devices.push({ ...site, profile, url });
  }
  const turns = Math.min(bench.effort.loads, MAX_TURNS);
  const series = await measureInTurns(devices, turns, (device) => timeFirstStart(device, timeOfflineStart));
  const what = 'after a year, start after an update, 4× CPU: Today offers the review';
  yield* buildComparisonRows(what, series, ({ today }) => today, { [LAST_RELEASE]: 1 });
  yield* buildComparisonRows('  tapping at once, the first card works', series, ({ card }) => card);
  // Throttling doesn't slow a worker down, so it flatters a version that does more of its work in one.
  const unthrottledSeries = await measureInTurns(devices, turns, (device) => timeFirstStart(device, timeDailyStart));
  yield* buildComparisonRows('  at full speed, Today offers the review', unthrottledSeries, ({ today }) => today);
}

/** Installs the old site with this backup, and lets it download the new site. Returns the URL that served both. */
function installWithUpdate(profile: string, oldRoot: string, newRoot: string, backup: string): Promise<string> {
  return withProfilePage(profile, async (page) => {
    const url = await withServedFolder(oldRoot, (baseUrl) => installApp(page, baseUrl, backup).then(() => baseUrl));
    const { close } = await serve({ root: newRoot, port: Number(new URL(url).port) });
    try {
      assert(await downloadUpdate(page), 'the app didn’t download the update');
    } finally {
      await close();
    }
    return url;
  });
}

/** Resolves to whether a new service worker has been installed and is waiting to take over. */
const downloadUpdate = (page: Page): Promise<boolean> =>
  page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update();
    while (registration.installing) await new Promise(requestAnimationFrame);
    return registration.waiting !== null;
  });

/** An update only happens once, so each turn starts a fresh copy of the device's profile. */
async function timeFirstStart(
  { profile, url, root }: BenchDevice,
  timeStart: typeof timeDailyStart,
): Promise<DailyStartTimes> {
  const profileCopy = `${profile}-copy`;
  await removeProfiles(profileCopy);
  cpSync(profile, profileCopy, { recursive: true });
  return withProfilePage(profileCopy, async (page) => {
    const times = await timeStart(page, url);
    const loadedUrls = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
    const scriptPaths = loadedUrls
      .map((loadedUrl) => new URL(loadedUrl).pathname)
      .filter((path) => path.endsWith('.js'));
    assert(
      scriptPaths.every((path) => existsSync(join(root, path))),
      'the old version started instead of the new one',
    );
    return times;
  });
}
