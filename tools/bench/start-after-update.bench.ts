/**
 * Measures the first start after an update. Each version is installed over the release before it, so the time includes
 * whatever that update has to do, such as upgrading the database and rebuilding rows.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { assert } from '#base/assert.ts';
import { serve } from '#build/hosting/serve.mjs';
import { ensureCommitSite, LAST_RELEASE, RELEASE_BEFORE_LAST, resolveCommit } from '#tests/support/other-commits.ts';
import { type BenchContext, withServedFolder } from './bench-run.ts';
import { buildStartRows, type DailyStartTimes, timeOfflineStart } from './daily-start.ts';
import { type BenchDevice, installApp } from './installed-app.ts';
import { createBenchLogs } from './logs.ts';
import type { BenchResult } from './measure.ts';
import { createProfile, withProfileCopy, withProfilePage } from './profiles.ts';
import { measureInTurns } from './turns.ts';
import { prepareBenchSites } from './versions.ts';

const MAX_TURNS = 9;

export async function* benchStartAfterUpdate(bench: BenchContext): AsyncIterable<BenchResult> {
  if (resolveCommit(LAST_RELEASE) === undefined) return console.log(`  The history does not have ${LAST_RELEASE}.`);
  const sites = prepareBenchSites(bench);
  for (const log of await createBenchLogs(bench, [1, 10])) {
    // Each device has downloaded the site in its `root`, and will switch to it the next time it starts.
    const devices: BenchDevice[] = [];
    for (const site of sites) {
      const oldRoot = ensureCommitSite(site.name === LAST_RELEASE ? RELEASE_BEFORE_LAST : LAST_RELEASE);
      const profile = createProfile(bench);
      devices.push({ ...site, profile, url: await installWithUpdate(profile, oldRoot, site.root, log.backup) });
    }
    const series = await measureInTurns(devices, Math.min(bench.effort.turns, MAX_TURNS), timeFirstStart);
    yield* buildStartRows(log.name, series);
  }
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
function timeFirstStart({ profile, url, root }: BenchDevice): Promise<DailyStartTimes> {
  return withProfileCopy(profile, async (page) => {
    const times = await timeOfflineStart(page, url);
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
