/** Three browsers study and write, lose answers and tabs, and end in step, through a real bucket and a real repository. */
import type { Page } from '@playwright/test';
import { startGarage } from '#tests/support/sync/garage.ts';
import { startGitea } from '#tests/support/sync/gitea.ts';
import { getServerSkipReason } from '#tests/support/sync/install-servers.ts';
import { startSeaweedFs } from '#tests/support/sync/seaweedfs.ts';
import { expect, open, test } from '../e2e/support/app-test.ts';
import { gradeCard, openReview } from '../e2e/support/learner.ts';
import { dumpDatabase, readStoredRows } from '#tests/e2e/support/database.ts';
import { restoreStudiedWeeks, studiedMorning } from '../e2e/support/studied-weeks.ts';
import {
  submitSyncAccess,
  joinSync,
  renameDesignReview,
  revealSyncCode,
  syncStatusRegion,
  syncNow,
} from '../e2e/support/syncing.ts';

// Playwright can only interfere with requests that no service worker handles.
test.use({ serviceWorkers: 'block' });

async function syncOn(page: Page): Promise<void> {
  await open(page, 'you/sync/');
  await syncNow(page);
}

for (const [name, start] of [
  ['garage', startGarage],
  ['gitea', startGitea],
] as const) {
  test(`three devices stay in step through ${name}`, async ({ page: laptop, context, browser, site }) => {
    const reason = getServerSkipReason(name);
    if (reason !== null) console.warn(reason);
    test.skip(reason !== null, reason ?? '');
    const server = await start(new URL(site.url).origin);
    const phones = await browser.newContext({ baseURL: site.url });
    const tablets = await browser.newContext({ baseURL: site.url });
    try {
      const storage = await server.newStorage();
      const isStorage = (url: URL): boolean => url.origin !== new URL(site.url).origin;
      await restoreStudiedWeeks(laptop, site.url);
      await submitSyncAccess(laptop, storage.access);
      await expect(syncStatusRegion(laptop)).toContainText(/Sent \d+ answers and changes/);
      const code = await revealSyncCode(laptop);
      await phones.clock.setFixedTime(studiedMorning);
      // The tablet's clock is three days ahead.
      await tablets.clock.setFixedTime(studiedMorning.getTime() + 3 * 86_400_000);
      const tablet = await tablets.newPage();
      let phone = await phones.newPage();
      for (const page of [phone, tablet]) await joinSync(page, code);

      // Cut off from the storage, all three grade a card and change the same text.
      for (const [index, page] of [laptop, phone, tablet].entries()) {
        await page.context().route(isStorage, (route) => route.abort());
        await openReview(page);
        await gradeCard(page, 'Good');
        await renameDesignReview(page, `Changed on device ${index + 1}`);
        await page.goto('about:blank');
        await page.context().unroute(isStorage);
      }

      // The laptop's upload arrives, but its answer is lost. The phone is closed while it waits for its answer.
      const arrived = new Set<Page>();
      for (const page of [laptop, phone]) {
        await page.context().route(isStorage, async (route) => {
          if (!['PUT', 'POST'].includes(route.request().method()) || arrived.has(page)) return route.continue();
          await route.fetch();
          arrived.add(page);
          if (page === laptop) await route.abort();
        });
        await open(page, '');
        await expect.poll(() => arrived.has(page)).toBe(true);
      }
      await phone.close();
      for (const each of [context, phones]) await each.unrouteAll({ behavior: 'ignoreErrors' });
      phone = await phones.newPage();

      await syncOn(tablet);
      await storage.empty();
      for (const page of [laptop, phone, tablet, laptop, phone]) await syncOn(page);
      const { events, rows } = await dumpDatabase(laptop);
      for (const page of [phone, tablet]) expect(await dumpDatabase(page)).toMatchObject({ events, rows });
      const texts = (await readStoredRows(phone, 'designReview')).flatMap(({ versions }) =>
        versions.map(({ text }) => text),
      );
      expect(texts).toEqual(expect.arrayContaining([1, 2, 3].map((number) => `Changed on device ${number}`)));
    } finally {
      await Promise.all([phones.close(), tablets.close(), server.stop()]);
    }
  });
}

// The story is the same for every bucket, and `sync-servers.test.ts` covers this server's API. Only its CORS needs a browser.
test('a browser can write, replace and read files on seaweedfs', async ({ page: laptop, browser, site }) => {
  const reason = getServerSkipReason('seaweedfs');
  test.skip(reason !== null, reason ?? '');
  const server = await startSeaweedFs(new URL(site.url).origin);
  const phone = await browser.newPage({ baseURL: site.url });
  try {
    await restoreStudiedWeeks(laptop, site.url);
    await submitSyncAccess(laptop, (await server.newStorage()).access);
    await expect(syncStatusRegion(laptop)).toContainText(/Sent \d+ answers and changes/);
    const code = await revealSyncCode(laptop);
    await renameDesignReview(laptop, 'Changed after the first sync');
    await syncOn(laptop);
    await joinSync(phone, code);
    expect((await dumpDatabase(phone)).events).toEqual((await dumpDatabase(laptop)).events);
  } finally {
    await Promise.all([phone.close(), server.stop()]);
  }
});
