/** Installs the app in a browser profile, with a learner's log. */
import type { Page } from '@playwright/test';
import { waitForRememberedDays, waitForSnapshot, restoreBackup } from '#tests/support/browser.ts';
import { type BenchContext, withServedFolder } from './bench-run.ts';
import { timeDailyStart } from './daily-start.ts';
import { createProfile, withProfilePage } from './profiles.ts';
import { type BenchSite, prepareBenchSites } from './versions.ts';

export interface BenchDevice extends BenchSite {
  /** The folder of the device's browser profile. */
  readonly profile: string;
  /** The URL that the app was installed from. Its server has since been stopped. */
  readonly url: string;
}

/** Installs each version in its own browser profile, and restores this backup in it. */
export async function installOnDevices(bench: BenchContext, backup: string): Promise<readonly BenchDevice[]> {
  const devices: BenchDevice[] = [];
  for (const site of prepareBenchSites(bench)) {
    const profile = createProfile(bench);
    await withServedFolder(site.root, async (url) => {
      await withProfilePage(profile, (page) => installApp(page, url, backup));
      devices.push({ ...site, profile, url });
    });
  }
  return devices;
}

/**
 * Sets the device up as it would be after a day of study: the app and the log are stored, and the app has finished its
 * background work.
 */
export async function installApp(page: Page, baseUrl: string, backup: string): Promise<void> {
  await restoreBackup(page, baseUrl, backup);
  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  await waitForRememberedDays(page);
  await timeDailyStart(page, baseUrl);
  await waitForSnapshot(page);
}
