/** The browser is killed during its first start after an update, at moments that are spread over that whole start. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { databaseVersion } from '#device/storage/database/database-version.ts';
import { restoreBackup } from '#tests/support/browser.ts';
import { createProfileFolder, removeProfiles } from '#tests/support/browser-profile.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';
import { isLastReleaseMissing } from '#tests/support/other-commits.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';
import { expect, test } from '#tests/e2e/support/app-test.ts';
import { lastRelease, newerDatabaseVersion } from '#tests/e2e/support/builds.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';
import { startKillableBrowser } from '#tests/e2e/support/killable-browser.ts';
import { serveReplaceable } from '#tests/e2e/support/replaceable-site.ts';
import { expectRowsMatchLog } from '#tests/e2e/support/rows-match-log.ts';
import { createYearLearnerBackup } from '#tools/bench/year-learner.ts';

const KILLS = Number(process.env['KILLS'] ?? chooseSweepSize(6, 30));

/** Runs `use` on a new page, and then kills the browser. */
async function useAndKill<Value>(profile: string, use: (page: Page) => Promise<Value>): Promise<Value> {
  const browser = await startKillableBrowser(profile);
  try {
    return await use(await browser.context.newPage());
  } finally {
    await browser.kill();
  }
}

const waitForReview = (page: Page): Promise<void> =>
  page.locator('main a[href*="review/"]:not([data-remembered] a)').first().waitFor();

test.skip(isLastReleaseMissing(), 'The history does not have the last release.');
test.skip(process.platform === 'win32', 'there are no process groups to kill');

test(`a year’s log survives each of ${KILLS} kills during an update`, async () => {
  test.setTimeout(120_000 + KILLS * 60_000);
  const folder = await createProfileFolder();
  const copyOldProfile = (name: string): string => {
    // The lock that a killed browser leaves behind is a symbolic link to a name, not to a file.
    cpSync(join(folder, 'old'), join(folder, name), { recursive: true, verbatimSymlinks: true });
    return join(folder, name);
  };
  const site = await serveReplaceable(lastRelease);
  // Without a service worker, the next start is certain to run the new version.
  site.stall(/sw\.js/);
  try {
    const before = await useAndKill(join(folder, 'old'), async (page) => {
      await restoreBackup(page, site.url, await createYearLearnerBackup(repositoryRoot, 1));
      return dumpDatabase(page);
    });
    // This build always has to upgrade the database, even if nothing has changed since the last release.
    await site.replace(newerDatabaseVersion);
    const startMs = await useAndKill(copyOldProfile('whole'), async (page) => {
      await page.goto(site.url, { waitUntil: 'commit' });
      await waitForReview(page);
      return page.evaluate(() => performance.now());
    });

    for (let kill = 1; kill <= KILLS; kill++) {
      const profile = copyOldProfile(`kill-${kill}`);
      await useAndKill(profile, async (page) => {
        await page.goto(site.url, { waitUntil: 'commit' });
        // This isn't waiting for anything. It chooses the moment of the kill.
        await delay((startMs * kill) / KILLS);
      });
      const after = await useAndKill(profile, async (page) => {
        await page.goto(site.url);
        await waitForReview(page);
        return dumpDatabase(page);
      });
      expect(after.version).toBe(databaseVersion + 1);
      expect(after.events).toEqual(before.events);
      expectRowsMatchLog(after);
    }
  } finally {
    await site.close();
    await removeProfiles(folder);
  }
});
