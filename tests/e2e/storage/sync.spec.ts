/** Tests sync in a real browser, against the fake GitHub. `sync-story.release.spec.ts` uses real servers. */
import { readFileSync } from 'node:fs';
import type { BrowserContext, Page } from '@playwright/test';
import { type FakeGitHub } from '#tests/optional/sync/support/fake-github.ts';
import { expect, waitForInstall, open } from '../support/app-test.ts';
import { test } from '../support/devices-test.ts';
import { gradeCard, openReview } from '../support/learner.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';
import { seedStudiedWeeks, getStudiedBackup, studiedMorning } from '../support/studied-weeks.ts';
import {
  submitSyncAccess,
  joinSync,
  renameDesignReview,
  revealSyncCode,
  syncStatusRegion,
  syncNow,
} from '../support/syncing.ts';

/** Returns a live list of the URLs that the context's pages and workers request from now on. */
function recordRequestUrls(context: BrowserContext): readonly URL[] {
  const urls: URL[] = [];
  context.on('request', (request) => urls.push(new URL(request.url())));
  return urls;
}

const countWrites = ({ requests }: FakeGitHub): number => requests.filter(({ method }) => method === 'PUT').length;

async function chooseBackupFile(page: Page): Promise<void> {
  const file = { name: 'quorum.txt', mimeType: 'text/plain', buffer: Buffer.from(await getStudiedBackup()) };
  await page.locator('input[type=file]').setInputFiles(file);
}

test.describe(() => {
  // The service worker downloads every file, which would hide which files the pages themselves request.
  test.use({ serviceWorkers: 'block' });

  test('no request leaves the site until sync is on, then requests go only to the storage, and no secret leaks', async ({
    page,
    context,
    site,
    github,
  }) => {
    const { access } = await github.newStorage();
    const urls = recordRequestUrls(context);
    const listOrigins = () => [...new Set(urls.map(({ origin }) => origin))];
    await seedStudiedWeeks(page, site.url);
    await open(page, '');
    await openReview(page);
    await gradeCard(page, 'Good');
    await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve)));
    expect(urls.filter(({ pathname }) => /open-sync|sync-(worker|screen)|qr-/.test(pathname))).toEqual([]);
    await open(page, 'you/sync/');
    await page.getByLabel('Or paste the code').waitFor();
    expect(listOrigins()).toEqual([new URL(site.url).origin]);

    await submitSyncAccess(page, access);
    await expect(syncStatusRegion(page)).toContainText(/Sent \d+ answers and changes/);
    await expect(page.getByRole('heading', { name: 'Sync is on' })).toBeFocused();
    expect(listOrigins()).toEqual([new URL(site.url).origin, github.url]);
    const requestCount = github.requests.length;
    // The page itself can't reach the storage. Only the sync worker can.
    expect(await page.evaluate((url) => fetch(url).then(String, () => 'blocked'), github.url)).toBe('blocked');
    expect(github.requests).toHaveLength(requestCount);

    const code = await revealSyncCode(page);
    // The middle part of a sync code is Base64, and its first space-separated field is the encryption key.
    const [syncKey = ''] = atob(code.split('.')[1] ?? '').split(' ');
    await open(page, 'you/settings/');
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Save a backup', exact: true }).click(),
    ]);
    const uploadedFiles = [...github.repositories.values()].flatMap((repository) => [...repository.values()]).join();
    const searchedText = [
      readFileSync(await download.path(), 'utf8'),
      JSON.stringify(await dumpDatabase(page)),
      uploadedFiles,
      ...urls,
    ].join();
    for (const secret of [syncKey, 'token-that-writes', code.slice(8, 40)]) expect(searchedText).not.toContain(secret);
    expect(uploadedFiles).not.toContain('cardGraded');
  });
});

test('a second device joins on its first visit by scanning the QR code', async ({ page, browser, site, code }) => {
  await seedStudiedWeeks(page, site.url);
  await joinSync(page, code);
  await revealSyncCode(page);
  const qrScreenshot = await page.getByRole('img', { name: 'Sync QR code' }).screenshot();

  const phone = await browser.newPage({ baseURL: site.url });
  // Fake a camera that sees the first device's screen: small, tilted and slightly out of focus.
  await phone.addInitScript((pngBase64) => {
    navigator.mediaDevices.getUserMedia = async () => {
      const image = await createImageBitmap(
        new Blob([Uint8Array.from(atob(pngBase64), (character) => character.charCodeAt(0))]),
      );
      const canvas = Object.assign(document.createElement('canvas'), { width: 1280, height: 720 });
      const context = canvas.getContext('2d') as CanvasRenderingContext2D;
      context.fillRect(0, 0, 1280, 720);
      context.rotate(0.12);
      context.filter = 'blur(0.8px) brightness(0.8)';
      const stream = canvas.captureStream();
      setInterval(() => context.drawImage(image, 450, 60, 420, 420), 100);
      return Object.assign(globalThis, { camera: stream }).camera;
    };
  }, qrScreenshot.toString('base64'));
  await open(phone, '');
  await phone.getByRole('link', { name: 'Sync with another device' }).click();
  await phone.getByRole('button', { name: 'Scan code' }).click();
  await expect(phone.getByLabel('Or paste the code')).toHaveValue(code);
  expect(await phone.evaluate(() => Reflect.get(globalThis, 'camera').active)).toBe(false);
  await phone.getByRole('button', { name: 'Join', exact: true }).click();
  await expect(syncStatusRegion(phone)).toContainText(/Received \d+ answers and changes/);
  await phone.getByRole('link', { name: 'Go to Today' }).click();
  await expect(phone.getByRole('link', { name: /^Synced today at/ })).toBeVisible();
  expect((await dumpDatabase(phone)).events).toEqual((await dumpDatabase(page)).events);
  await phone.close();
});

test('sync runs automatically after studying and on reconnecting, and an unresponsive storage doesn’t delay a card', async ({
  page,
  context,
  site,
  github,
  code,
}) => {
  await seedStudiedWeeks(page, site.url);
  await joinSync(page, code);
  await waitForInstall(page);
  const { promise: released, resolve: release } = createDeferred();
  let requestCount = 0;
  github.intercept = () => {
    requestCount++;
    return released;
  };
  await openReview(page);
  await expect.poll(() => requestCount).toBe(1);
  const secondTab = await context.newPage();
  await open(secondTab, '');
  await expect
    .poll(() =>
      secondTab.evaluate(async () =>
        (await navigator.locks.query()).pending?.some(({ name }) => name === 'quorum-sync'),
      ),
    )
    .toBe(true);
  await gradeCard(page, 'Good');
  expect(requestCount).toBe(1);
  await secondTab.close();
  let expectedWrites = countWrites(github);
  release();
  await expect.poll(() => countWrites(github)).toBe(++expectedWrites);

  await gradeCard(page, 'Good');
  await goToToday(page);
  await expect.poll(() => countWrites(github)).toBe(++expectedWrites);

  await page.goBack();
  await context.setOffline(true);
  await gradeCard(page, 'Good');
  await goToToday(page);
  await expect(page.getByRole('link', { name: /^Synced today at .* offline now$/ })).toBeVisible();
  await context.setOffline(false);
  await expect.poll(() => countWrites(github)).toBe(++expectedWrites);
  await expect(page.getByRole('link', { name: /^Synced today at [\d:]+$/ })).toBeVisible();
});

/** Dispatches the click directly, because the tab bar is hidden during a review on a phone. */
const goToToday = (page: Page): Promise<void> => page.locator('nav a', { hasText: 'Today' }).dispatchEvent('click');

function createDeferred(): { readonly promise: Promise<undefined>; readonly resolve: () => void } {
  let resolve = (): void => {};
  const promise = new Promise<undefined>((resolvePromise) => (resolve = () => resolvePromise(undefined)));
  return { promise, resolve };
}

test('missing CORS headers, a server outage and an expired token each show their own error, and a new token fixes sync', async ({
  page,
  github,
}) => {
  const { access } = await github.newStorage();
  const main = page.locator('main');
  github.hasCors = false;
  await submitSyncAccess(page, access);
  await expect(main).toContainText('read the response');
  github.hasCors = true;
  await page.getByRole('button', { name: 'Test and enable' }).click();
  await expect(syncStatusRegion(page)).toContainText('Synced');

  github.hasCors = false;
  github.intercept = () => ({ status: 502 });
  await syncNow(page);
  await expect(syncStatusRegion(page)).toContainText('may be down, because it worked before');
  github.hasCors = true;
  github.intercept = () => undefined;

  github.tokens.clear();
  await syncNow(page);
  await expect(syncStatusRegion(page)).toContainText('Quorum will try again soon');
  await syncNow(page);
  await expect(syncStatusRegion(page)).toContainText('The server says: Bad credentials');
  await expect(syncStatusRegion(page)).toContainText('rejected the token');
  github.tokens.set('a-new-token', 'write');
  await page.getByRole('button', { name: 'Change token or URL' }).click();
  await page.getByLabel('Token', { exact: true }).fill('a-new-token');
  await page.getByRole('button', { name: 'Test and save' }).click();
  await expect(syncStatusRegion(page)).toContainText('Nothing new to sync');

  await github.stop();
  await syncNow(page);
  await expect(syncStatusRegion(page)).toContainText('isn’t responding');
});

test('Today shows an edit conflict and a rejected token at the top, and one tap leads to the fix for each', async ({
  page,
  browser,
  site,
  github,
  code,
}) => {
  await seedStudiedWeeks(page, site.url);
  await joinSync(page, code);
  const phone = await browser.newPage({ baseURL: site.url });
  await phone.clock.setFixedTime(studiedMorning);
  await joinSync(phone, code);
  github.intercept = () => ({ status: 403 });
  await renameDesignReview(page, 'Named on the laptop');
  await renameDesignReview(phone, 'Named on the phone');
  github.intercept = () => undefined;
  for (const device of [phone, page]) {
    await open(device, 'you/sync/');
    await syncNow(device);
  }
  await phone.close();
  await expect(page.getByText('1 item with conflicting edits')).toBeVisible();
  github.tokens.clear();
  await syncNow(page);
  await syncNow(page);

  await open(page, '');
  await expect(page.getByText('1 item has conflicting edits.')).toBeInViewport();
  await expect(page.getByText('Sync has stopped')).toBeInViewport();
  await page.getByRole('button', { name: 'Choose', exact: true }).click();
  await expect(page.getByRole('dialog')).toContainText(/Named on the phone/);
  await page.getByRole('button', { name: 'Keep version 1' }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(page.getByText('has conflicting edits')).toBeHidden();

  github.tokens.set('a-new-token', 'write');
  await page.getByRole('link', { name: 'Renew it' }).click();
  await page.getByRole('dialog').getByLabel('Token', { exact: true }).fill('a-new-token');
  await page.getByRole('button', { name: 'Test and save' }).click();
  await expect(syncStatusRegion(page)).toContainText('Sent 1 answer or change');
  await open(page, '');
  await expect(page.getByRole('link', { name: /^Synced today at [\d:]+$/ })).toBeVisible();
  await expect(page.getByText('Sync has stopped')).toBeHidden();
});

test('a synced restore can’t be undone, and deleting everything unpairs the device but leaves the storage intact', async ({
  page,
  context,
  github,
  code,
}) => {
  await joinSync(page, code);
  const writesBeforeRestore = countWrites(github);
  await page.getByRole('link', { name: 'Settings' }).click();
  await page.getByRole('button', { name: 'Restore a backup' }).waitFor();
  await chooseBackupFile(page);
  await expect(page.getByRole('dialog')).toContainText('the restore can’t be undone');
  await page.getByRole('button', { name: 'Restore progress' }).click();
  await page.getByRole('button', { name: 'Undo this restore' }).waitFor();
  const { events } = await dumpDatabase(page);
  const syncTab = await context.newPage();
  await open(syncTab, 'you/sync/');
  await expect.poll(() => countWrites(github)).toBeGreaterThan(writesBeforeRestore);
  await page.getByRole('button', { name: 'Undo this restore' }).click();
  await expect(page.locator('main')).toContainText('This restore has already been synced');

  await page.getByRole('button', { name: 'Delete everything…' }).click();
  await expect(page.getByRole('dialog')).toContainText(/Everything.*has reached your storage/);
  await page.getByRole('button', { name: 'Delete everything', exact: true }).click();
  await expect(page.locator('main')).toContainText('Sync is off here');
  await expect(syncTab.locator('[data-visitor=first]')).toBeVisible();
  await open(syncTab, 'you/sync/');
  await expect(syncTab.getByRole('heading', { name: 'Join with a code' })).toBeVisible();
  expect(await page.evaluate(() => Object.keys(localStorage).filter((name) => name.includes('sync')))).toEqual([]);
  expect((await dumpDatabase(page)).events).toEqual([]);
  await joinSync(page, code);
  expect((await dumpDatabase(page)).events).toEqual(events);
});
