/**
 * An end-to-end sync scenario through a real bucket and a real repository. Three browsers study and write, lose
 * responses and close tabs, and still end up with the same data.
 */
import type { Page } from '@playwright/test';
import { startGarage } from '#tests/optional/sync/support/garage.ts';
import { startGitea } from '#tests/optional/sync/support/gitea.ts';
import { getServerSkipReason } from '#tests/optional/sync/support/install-servers.ts';
import { startSeaweedFs } from '#tests/optional/sync/support/seaweedfs.ts';
import { expect, open, test } from '#tests/e2e/support/app-test.ts';
import { gradeCard, openReview } from '#tests/e2e/support/learner.ts';
import { dumpDatabase, readStoredRows } from '#tests/e2e/support/database.ts';
import { restoreStudiedWeeks, studiedMorning } from '#tests/e2e/support/studied-weeks.ts';
import {
  submitSyncAccess,
  joinSync,
  renameDesignReview,
  revealSyncCode,
  syncStatusRegion,
  syncNow,
} from '#tests/e2e/support/syncing.ts';

// Playwright can only intercept requests that aren't handled by a service worker.
test.use({ serviceWorkers: 'block' });

async function openAndSync(page: Page): Promise<void> {
  await open(page, 'you/sync/');
  await syncNow(page);
}

for (const [name, startServer] of [
  ['garage', startGarage],
  ['gitea', startGitea],
] as const) {
  test(`three devices stay in sync through ${name}`, async ({ page: laptop, browser, site }) => {
    const skipReason = getServerSkipReason(name);
    if (skipReason !== null) console.warn(skipReason);
    test.skip(skipReason !== null, skipReason ?? '');
    const server = await startServer(new URL(site.url).origin);
    const phoneContext = await browser.newContext({ baseURL: site.url });
    const tabletContext = await browser.newContext({ baseURL: site.url });
    try {
      const storage = await server.newStorage();
      const isStorageUrl = (url: URL): boolean => url.origin !== new URL(site.url).origin;
      await restoreStudiedWeeks(laptop, site.url);
      await submitSyncAccess(laptop, storage.access);
      await expect(syncStatusRegion(laptop)).toContainText(/Sent \d+ answers and changes/);
      const code = await revealSyncCode(laptop);
      await phoneContext.clock.setFixedTime(studiedMorning);
      // The tablet's clock is three days ahead.
      await tabletContext.clock.setFixedTime(studiedMorning.getTime() + 3 * 86_400_000);
      const tablet = await tabletContext.newPage();
      let phone = await phoneContext.newPage();
      for (const page of [phone, tablet]) await joinSync(page, code);

      // While they can't reach the storage, all three devices grade a card and edit the same text.
      for (const [index, page] of [laptop, phone, tablet].entries()) {
        await page.context().route(isStorageUrl, (route) => route.abort());
        await openReview(page);
        await gradeCard(page, 'Good');
        await renameDesignReview(page, `Changed on device ${index + 1}`);
        await page.goto('about:blank');
        await page.context().unroute(isStorageUrl);
      }

      // The laptop's upload arrives, but the response is lost. The phone is closed while it's waiting for its response.
      const uploadedPages = new Set<Page>();
      for (const page of [laptop, phone]) {
        await page.context().route(isStorageUrl, async (route) => {
          if (!['PUT', 'POST'].includes(route.request().method()) || uploadedPages.has(page)) return route.continue();
          await route.fetch();
          uploadedPages.add(page);
          if (page === laptop) await route.abort();
        });
        await open(page, '');
        await expect.poll(() => uploadedPages.has(page)).toBe(true);
      }
      await phone.close();
      phone = await phoneContext.newPage();
      // The routes stay (see `holdRequests`), so let the new tab's uploads through.
      uploadedPages.add(phone);

      await openAndSync(tablet);
      await storage.empty();
      for (const page of [laptop, phone, tablet, laptop, phone]) await openAndSync(page);
      const { events, rows } = await dumpDatabase(laptop);
      for (const page of [phone, tablet]) expect(await dumpDatabase(page)).toMatchObject({ events, rows });
      const texts = (await readStoredRows(phone, 'designReview')).flatMap(({ versions }) =>
        versions.map(({ text }) => text),
      );
      expect(texts).toEqual(expect.arrayContaining([1, 2, 3].map((number) => `Changed on device ${number}`)));
    } finally {
      await Promise.all([phoneContext.close(), tabletContext.close(), server.stop()]);
    }
  });
}

// The scenario is the same for every bucket, and `sync-servers.slow.test.ts` covers this server's API. Only its CORS
// handling needs a browser.
test('a browser can write, replace and read files on seaweedfs', async ({ page: laptop, browser, site }) => {
  const skipReason = getServerSkipReason('seaweedfs');
  test.skip(skipReason !== null, skipReason ?? '');
  const server = await startSeaweedFs(new URL(site.url).origin);
  const phone = await browser.newPage({ baseURL: site.url });
  try {
    await restoreStudiedWeeks(laptop, site.url);
    await submitSyncAccess(laptop, (await server.newStorage()).access);
    await expect(syncStatusRegion(laptop)).toContainText(/Sent \d+ answers and changes/);
    const code = await revealSyncCode(laptop);
    await renameDesignReview(laptop, 'Changed after the first sync');
    await openAndSync(laptop);
    await joinSync(phone, code);
    expect((await dumpDatabase(phone)).events).toEqual((await dumpDatabase(laptop)).events);
  } finally {
    await Promise.all([phone.close(), server.stop()]);
  }
});
