/** Another project's server takes over Quorum's port on localhost, and later gives it back. */
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { waitForRememberedDays } from '#tests/support/browser.ts';
import { expect, open, test, waitForInstall } from '../support/app-test.ts';
import { thisVersion } from '../support/builds.ts';
import { dumpDatabase } from '../support/database.ts';
import { serveReplaceable } from '../support/replaceable-site.ts';
import { restoreStudiedWeeks } from '../support/studied-weeks.ts';

/** Waits as long as a person would. The app caches the coming days last, after it has looked for its service worker. */
async function openAndWaitForIdleTasks(page: Page, url: string): Promise<void> {
  await page.addInitScript(() => localStorage.removeItem('quorum.days'));
  await open(page, url);
  await waitForRememberedDays(page);
}

test('another server shows on the second visit, and the progress is there when Quorum returns', async ({
  page,
}, testInfo) => {
  const outDir = testInfo.outputPath('other');
  mkdirSync(outDir, { recursive: true });
  writeFileSync(join(outDir, 'index.html'), '<!doctype html><title>Other</title><h1>Another project</h1>');
  // The responses have the same headers as those from `npm start`.
  const site = await serveReplaceable(thisVersion, { noStore: false });
  try {
    // Before the worker is installed, this page goes through the HTTP cache.
    await open(page, site.url);
    await restoreStudiedWeeks(page, site.url);
    await waitForInstall(page);
    const { events } = await dumpDatabase(page);

    await site.replace({ outDir, base: '/', id: 'other' });
    await openAndWaitForIdleTasks(page, site.url);
    await expect
      .poll(() => page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length))
      .toBe(0);
    // A reload would bypass the HTTP cache, and so would opening the URL that's already shown.
    await page.goto('about:blank');
    await page.goto(site.url);
    await expect(page.getByRole('heading', { name: 'Another project' })).toBeVisible();

    await site.replace(thisVersion);
    await open(page, site.url);
    await expect(page.locator('[data-visitor=returning]')).toBeVisible();
    expect((await dumpDatabase(page)).events).toEqual(events);
    await waitForInstall(page);
  } finally {
    await site.close();
  }
});

test('a port forward that answers 502 while Quorum’s server is down doesn’t count as another server', async ({
  page,
}) => {
  const site = await serveReplaceable(thisVersion);
  try {
    await restoreStudiedWeeks(page, site.url);
    await waitForInstall(page);
  } finally {
    await site.close();
  }
  const portForward = createServer((_request, response) => response.writeHead(502).end('Bad Gateway'));
  await once(portForward.listen(Number(new URL(site.url).port), 'localhost'), 'listening');
  try {
    // Don't let the page register the worker again, which would hide that it had been unregistered.
    await page.context().addInitScript(() => Reflect.deleteProperty(window, 'isWorkerWanted'));
    await openAndWaitForIdleTasks(page, site.url);
    expect(await page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length)).toBe(1);
    await page.reload();
    await expect(page.locator('[data-visitor=returning]')).toBeVisible();
  } finally {
    portForward.close().closeAllConnections();
  }
});
