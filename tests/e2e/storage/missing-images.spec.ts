/** Whenever images go missing in an import, restore or sync, the learner is told how many, why, and what to do. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { createProfileFolder, removeProfiles } from '#tests/support/browser-profile.ts';
import { createNoisePng } from '#tests/support/images.ts';
import { expect, open } from '../support/app-test.ts';
import { test } from '../support/devices-test.ts';
import { startKillableBrowser } from '../support/killable-browser.ts';
import { buttonNamed, expectImage, openOwnCard, writeCardWithImage } from '../support/own-cards.ts';
import { joinSync, syncStatusRegion } from '../support/syncing.ts';

test.use({ serviceWorkers: 'block' });

async function chooseFiles(page: Page, files: Readonly<Record<string, Buffer>>): Promise<void> {
  const filePayloads = Object.entries(files).map(([name, buffer]) => ({ name, buffer, mimeType: '' }));
  await page.locator('input[type=file]').setInputFiles(filePayloads);
}

async function saveBackup(page: Page): Promise<Buffer> {
  await open(page, 'you/settings/');
  const [download] = await Promise.all([page.waitForEvent('download'), buttonNamed(page, 'Save a backup').tap()]);
  return readFileSync(await download.path());
}

/** Returns the files of a Markdown deck that has one card for each image. */
const buildDeckFiles = (...images: Buffer[]): Record<string, Buffer> => ({
  'raft.md': Buffer.from(images.map((_, index) => `Q: Which log ${index}?\nA: ![](${index}.png)\n`).join('\n')),
  ...Object.fromEntries(images.map((image, index) => [`${index}.png`, image])),
});

/** Keeps a transaction open on the image store, so that any attempt to store an image blocks. */
const blockImageStore = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    const openRequest = indexedDB.open('quorum-images');
    await new Promise((resolve) => openRequest.addEventListener('success', resolve));
    const store = openRequest.result.transaction('images', 'readwrite').objectStore('images');
    const readAgain = (): void => store.count().addEventListener('success', readAgain);
    readAgain();
  });

/** Waits until the import or restore has started, which is when it writes its unfinished-work record. */
const waitForUnfinishedWork = (page: Page): Promise<void> =>
  expect
    .poll(() =>
      page.evaluate(async () => {
        if (!(await indexedDB.databases()).some(({ name }) => name === 'quorum-unfinished-work')) return 0;
        const openRequest = indexedDB.open('quorum-unfinished-work');
        await new Promise((resolve) => openRequest.addEventListener('success', resolve));
        const countRequest = openRequest.result.transaction('work').objectStore('work').count();
        await new Promise((resolve) => countRequest.addEventListener('success', resolve));
        openRequest.result.close();
        return countRequest.result;
      }),
    )
    .toBe(1);

test('an unzipped backup and an interrupted restore each say what’s missing, and restoring the ZIP file adds it', async ({
  page,
  newDevice,
}) => {
  await writeCardWithImage(page, 'Which log?', 'This one:', 4);
  const zip = await saveBackup(page);
  const [, logBytes = []] = Object.entries(unzipSync(zip)).find(([name]) => name.endsWith('.jsonl')) ?? [];
  const phone = await newDevice();
  const main = phone.locator('main');
  await open(phone, 'you/settings/');
  await chooseFiles(phone, { 'quorum.jsonl': Buffer.from(logBytes) });
  await expect(phone.getByRole('dialog')).toContainText(/1 image is missing.*ZIP file/);
  await buttonNamed(phone, 'Restore progress').tap();
  await expect(main).toContainText(/restored \(1 answer or change\)\. 1 image is missing.*ZIP file/);
  await saveBackup(phone);
  await expect(main).toContainText('The backup is missing 1 image');
  await expect(main).toContainText(/1 image on your cards/);

  await chooseFiles(phone, { 'quorum.zip': zip });
  await buttonNamed(phone, 'Restore progress').waitFor();
  await blockImageStore(phone);
  await buttonNamed(phone, 'Restore progress').tap();
  await waitForUnfinishedWork(phone);
  await open(phone, '');
  await expect(main).toContainText(/quorum\.zip was interrupted.*1 image/);
  await phone.getByRole('link', { name: 'Restore again' }).tap();
  await chooseFiles(phone, { 'quorum.zip': zip });
  await buttonNamed(phone, 'Restore progress').tap();
  await expect(main).toContainText('Your progress was already here. Added 1 image.');
  await expect(main).not.toContainText(/interrupted|(not|n’t) on this device/);
  await expectImage(await openOwnCard(phone, 'Which log?'), 4);
});

test('after the browser is killed during an import, the app says so until the learner dismisses the notice', async ({
  site,
}) => {
  test.skip(process.platform === 'win32', 'there are no process groups to kill');
  const folder = await createProfileFolder();
  let browser = await startKillableBrowser(folder);
  try {
    let page = await browser.context.newPage();
    const listDatabaseNames = () => page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name));
    await open(page, `${site.url}you/settings/`);
    await expect.poll(listDatabaseNames).toContain('quorum-images');
    await open(page, `${site.url}cards/import/`);
    await chooseFiles(page, { 'deck.apkg': Buffer.from('Too many downloads, so try again tomorrow.') });
    await expect(page.locator('main')).toContainText('contains only text');
    await chooseFiles(page, buildDeckFiles(createNoisePng(1), createNoisePng(2)));
    await buttonNamed(page, 'Import 2 cards').waitFor();
    await blockImageStore(page);
    await buttonNamed(page, 'Import 2 cards').click();
    await waitForUnfinishedWork(page);
    await browser.kill();

    browser = await startKillableBrowser(folder);
    page = await browser.context.newPage();
    await open(page, site.url);
    await expect(page.locator('main')).toContainText(/raft\.md was interrupted.*2 images/);
    await buttonNamed(page, 'Dismiss').click();
    await expect(page.locator('main')).not.toContainText('interrupted');
    await expect.poll(listDatabaseNames).not.toContain('quorum-unfinished-work');
  } finally {
    await browser.kill();
    await removeProfiles(folder);
  }
});

test('an image whose upload is dropped twice isn’t reported as too large, and is sent by the next sync', async ({
  page,
  github,
  code,
}) => {
  github.intercept = ({ method, url, socket }) =>
    method === 'PUT' && url?.endsWith('.img') ? new Promise(() => void socket.destroy()) : undefined;
  await joinSync(page, code);
  await open(page, 'cards/import/');
  await chooseFiles(page, buildDeckFiles(createNoisePng(1, 400, 400), createNoisePng(2, 420, 420)));
  await buttonNamed(page, 'Import 2 cards').tap();
  await buttonNamed(page, 'Undo import').waitFor();
  await open(page, 'you/sync/');
  await expect(syncStatusRegion(page)).toContainText('Quorum will try again soon');
  await expect(syncStatusRegion(page)).not.toContainText('too large');
  github.intercept = () => undefined;
  await page.evaluate(() => dispatchEvent(new Event('online')));
  await expect(syncStatusRegion(page)).toContainText('Sent 2 images.');
});
