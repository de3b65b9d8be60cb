/** The browser loses the cached files, but keeps the service worker. */
import type { Page } from '@playwright/test';
import { expect, waitForInstall, open, test } from '../support/app-test.ts';
import { thisVersion } from '../support/builds.ts';
import { allowServiceWorker } from '#tests/e2e/support/hold-service-worker.ts';
import { listCachedFiles, serveReplaceable } from '../support/replaceable-site.ts';

test.beforeEach(({ context }) => allowServiceWorker(context));

const READY = 'This device is ready for offline use.';

const loseFiles = (page: Page, ending: string): Promise<void> =>
  page.evaluate(async (lost) => {
    for (const name of await caches.keys()) {
      const cache = await caches.open(name);
      for (const request of await cache.keys()) {
        if (new URL(request.url).pathname.endsWith(lost)) await cache.delete(request);
      }
    }
  }, ending);

test('a visit with a network brings back every lost file, and the app works offline again', async ({ page }) => {
  const site = await serveReplaceable(thisVersion);
  try {
    await open(page, site.url);
    await waitForInstall(page);
    const before = await listCachedFiles(page);
    // Settings says when the first downloads have ended, which would otherwise hide the loss.
    await open(page, `${site.url}you/settings/`);
    await expect(page.getByText(READY)).toBeVisible();
    await page.evaluate(async () => Promise.all((await caches.keys()).map((name) => caches.delete(name))));
    await open(page, site.url);
    const lostFiles = async () => {
      const now = await listCachedFiles(page);
      return before.filter((file) => !now.includes(file));
    };
    await expect.poll(lostFiles).toEqual([]);
  } finally {
    await site.close();
  }
  for (const path of ['', 'review/', 'you/settings/']) await open(page, site.url + path);
  await expect(page.getByRole('heading', { name: 'Settings' })).toBeVisible();
});

test('Settings says that the device is not ready for offline use while a file is missing', async ({ page }) => {
  const site = await serveReplaceable(thisVersion);
  const part = page.getByRole('region', { name: 'Offline use' });
  try {
    await open(page, `${site.url}you/settings/`);
    await expect(part).toContainText(READY);
    site.stall(/shell\.html/);
    await loseFiles(page, 'shell.html');
    await open(page, `${site.url}you/settings/`);
    await expect(part).toContainText('isn’t ready for offline use yet, because Quorum is still downloading');
    await expect.poll(site.stalled).not.toEqual([]);
  } finally {
    await site.close();
  }
  await expect(part).toContainText('isn’t ready for offline use, because some of Quorum’s files are missing');
});
