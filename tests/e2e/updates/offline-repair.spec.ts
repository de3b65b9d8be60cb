/** Tests what happens when the browser loses the cached files but keeps the service worker. */
import type { Page } from '@playwright/test';
import { expect, waitForInstall, open, test } from '../support/app-test.ts';
import { thisVersion } from '../support/builds.ts';
import { allowServiceWorker } from '#tests/e2e/support/hold-service-worker.ts';
import { listCachedFiles, serveReplaceable } from '../support/replaceable-site.ts';

test.beforeEach(({ context }) => allowServiceWorker(context));

const READY_MESSAGE = 'Ready for offline use';

const deleteCachedFiles = (page: Page, suffix: string): Promise<void> =>
  page.evaluate(async (pathSuffix) => {
    for (const name of await caches.keys()) {
      const cache = await caches.open(name);
      for (const request of await cache.keys()) {
        if (new URL(request.url).pathname.endsWith(pathSuffix)) await cache.delete(request);
      }
    }
  }, suffix);

test('an online visit restores every lost file, and the app works offline again', async ({ page }) => {
  const site = await serveReplaceable(thisVersion);
  try {
    await open(page, site.url);
    await waitForInstall(page);
    const originalFiles = await listCachedFiles(page);
    // Wait until Settings reports that the initial downloads have finished, because they would otherwise mask the loss.
    await open(page, `${site.url}you/settings/`);
    await expect(page.getByText(READY_MESSAGE)).toBeVisible();
    await page.evaluate(async () => Promise.all((await caches.keys()).map((name) => caches.delete(name))));
    await open(page, site.url);
    const listMissingFiles = async () => {
      const currentFiles = await listCachedFiles(page);
      return originalFiles.filter((file) => !currentFiles.includes(file));
    };
    await expect.poll(listMissingFiles).toEqual([]);
  } finally {
    await site.close();
  }
  for (const path of ['', 'review/', 'you/settings/']) await open(page, site.url + path);
  await expect(page.getByRole('heading', { name: 'Settings' })).toBeVisible();
});

test('Settings says that the device isn’t ready for offline use while a file is missing', async ({ page }) => {
  const site = await serveReplaceable(thisVersion);
  const offlineSection = page.getByRole('region', { name: 'Offline use' });
  try {
    await open(page, `${site.url}you/settings/`);
    await expect(offlineSection).toContainText(READY_MESSAGE);
    site.stall(/shell\.html/);
    await deleteCachedFiles(page, 'shell.html');
    await open(page, `${site.url}you/settings/`);
    await expect(offlineSection).toContainText(/Not ready.*still downloading/);
    await expect.poll(site.listStalledPaths).not.toEqual([]);
  } finally {
    await site.close();
  }
  await expect(offlineSection).toContainText(/Not ready.*files are missing/);
});
