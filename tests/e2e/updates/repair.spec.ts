/** Tests what happens when the app can't start, or can't be cached on the device. */
import { once } from 'node:events';
import { appendFileSync, cpSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, get } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { serve } from '#build/hosting/serve.mjs';
import { expect, waitForInstall, open, waitForAppStart, test } from '../support/app-test.ts';
import { nextVersion, readStartScriptUrl, thisVersion } from '../support/builds.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';
import { allowServiceWorker, unblockWorkerInPage } from '#tests/e2e/support/hold-service-worker.ts';

test.beforeEach(({ context }) => allowServiceWorker(context));

/**
 * Mixes one version's pages with another version's scripts, as if the device had updated in the middle of a deployment.
 */
async function mixVersions(page: Page): Promise<void> {
  const nextVersionHtml = readFileSync(join(nextVersion.outDir, 'index.html'), 'utf8');
  await page.evaluate(async (html) => {
    await caches.open('quorum-snapshots');
    const precache = await caches.open(`workbox-precache-v2-${new URL('/', location.href).href}`);
    const pageRequests = (await precache.keys()).filter(({ url }) => url.includes('.html'));
    const headers = { 'content-type': 'text/html' };
    await Promise.all(pageRequests.map((request) => precache.put(request, new Response(html, { headers }))));
  }, nextVersionHtml);
}

test('if a device has the pages of one version and the scripts of another, the app repairs itself and keeps the log', async ({
  page,
  site,
}) => {
  await open(page, 'you/settings/');
  await waitForInstall(page);
  await expect(page.getByText('Saved answers and changes')).toBeAttached();
  const { device } = (await dumpDatabase(page)).head;
  await mixVersions(page);

  await page.context().setOffline(true);
  await page.goto(site.url);
  await expect(page.getByRole('alert')).toContainText('Your progress is safe on this device.');

  await page.context().setOffline(false);
  await page.getByRole('button', { name: 'Try again' }).click();
  await expect(page.locator('link[data-late]').first()).toHaveAttribute('href', readStartScriptUrl(thisVersion));
  await waitForAppStart(page);
  expect((await dumpDatabase(page)).head.device).toBe(device);
  expect(await page.evaluate(() => caches.has('quorum-snapshots'))).toBe(true);

  await waitForInstall(page);
  await page.context().setOffline(true);
  await open(page, 'learn/');
  await expect(page.getByRole('heading', { level: 1, name: 'Distributed Systems' })).toBeVisible();
});

test('if a version can’t start, the app reloads once and then explains the problem', async ({ page, site }) => {
  let navigationCount = 0;
  page.on('framenavigated', () => navigationCount++);
  await page.route(`**${readStartScriptUrl(thisVersion)}`, (route) => route.fulfill({ status: 404 }));
  await page.goto(site.url);
  await expect(page.getByRole('alert')).toContainText('Quorum still can’t start');
  expect(navigationCount).toBe(2);
});

test('the app works offline from a host that rewrites every page', async ({ page }, testInfo) => {
  const root = testInfo.outputPath('rewritten');
  cpSync(thisVersion.outDir, root, { recursive: true });
  for (const file of globSync('**/*.html', { cwd: root })) {
    const html = readFileSync(join(root, file), 'utf8');
    writeFileSync(join(root, file), `${html.replaceAll(/href="([^"']*)"/g, "href='$1'")}<!-- added on the way -->`);
  }
  const site = await serve({ root, noStore: true });
  try {
    await open(page, site.url);
    await waitForInstall(page);
  } finally {
    await site.close();
  }
  await open(page, `${site.url}learn/5.1/index.html`);
  await expect(page).toHaveTitle(/^(?!Page not found|Not on this device).* · Quorum$/);
  await expect(page.getByRole('link', { name: /The second machine/ }).first()).toBeVisible();
});

test('the app works offline from a host that redirects every .html URL, as Cloudflare Pages does', async ({
  page,
  site,
}) => {
  const redirectedUrls: string[] = [];
  const host = createServer(({ url = '/' }, response) => {
    const cleanUrl = url.replace(/(?:index)?\.html(?=\?|$)/, '');
    if (cleanUrl === url) {
      return void get(new URL(url, site.url), (upstream) =>
        upstream.pipe(response.writeHead(upstream.statusCode!, upstream.headers)),
      );
    }
    redirectedUrls.push(url);
    response.writeHead(308, { location: cleanUrl }).end();
  });
  await once(host.listen(0, 'localhost'), 'listening');
  const hostUrl = `http://localhost:${(host.address() as AddressInfo).port}/`;
  try {
    await open(page, hostUrl);
    await waitForInstall(page);
  } finally {
    host.close().closeAllConnections();
  }
  expect(redirectedUrls).toEqual(expect.arrayContaining(['/index.html', '/shell.html']));
  await open(page, hostUrl);
  await expect(page.getByText('Were you charged?')).toBeVisible();
  await open(page, `${hostUrl}learn/5.1/`);
  await expect(page.getByRole('link', { name: /The second machine/ }).first()).toBeVisible();
});

test('in a browser without service workers, the first visit says that the app needs a connection', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'serviceWorker'));
  await open(page, '');
  await expect(page.getByRole('main')).toContainText(/needs a connection.*this browser/);
});

test('if a script is modified in transit, the app runs from the network, and the first visit names the file', async ({
  page,
}, testInfo) => {
  const root = testInfo.outputPath('changed');
  cpSync(thisVersion.outDir, root, { recursive: true });
  appendFileSync(join(root, 'boot.js'), '// added on the way');
  const site = await serve({ root, noStore: true });
  const readFailureCount = () =>
    page.evaluate(async () => {
      const refusedFile = await caches.match('/refused-file');
      return refusedFile === undefined ? 0 : (await refusedFile.json()).failures;
    });
  const notice = page.getByText(/can’t be saved.*boot\.js was modified/);
  // Hold back each install until the page has been checked. Otherwise the third install could fail first and show the
  // notice.
  await page.context().addInitScript(() => Reflect.deleteProperty(window, 'isWorkerWanted'));
  try {
    for (const expectedFailures of [1, 2, 3]) {
      await open(page, `${site.url}you/settings/`);
      await expect(page.getByText('Saved answers and changes')).toBeAttached();
      await expect(notice).toBeHidden();
      await page.evaluate(unblockWorkerInPage);
      await expect.poll(readFailureCount).toBe(expectedFailures);
      await expect(page.getByRole('main')).toContainText('changes the file boot.js');
    }
    await open(page, `${site.url}you/settings/`);
    await expect(notice).toBeVisible();
  } finally {
    await site.close();
  }
});
