/** Whenever pictures do not arrive, the learner is told how many, why, and what to do. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { createProfileFolder, removeProfiles } from '#tests/support/browser-profile.ts';
import { createNoisePng } from '#tests/support/images.ts';
import { expect, open } from '../support/app-test.ts';
import { test } from '../support/devices-test.ts';
import { startKillableBrowser } from '../support/killable-browser.ts';
import { buttonNamed, expectImage, openOwnCard, writeCardWithImage } from '../support/own-cards.ts';
import { submitSyncAccess, joinSync, syncStatusRegion, syncNow } from '../support/syncing.ts';

test.use({ serviceWorkers: 'block' });

async function choose(page: Page, files: Readonly<Record<string, Buffer>>): Promise<void> {
  const chosen = Object.entries(files).map(([name, buffer]) => ({ name, buffer, mimeType: '' }));
  await page.locator('input[type=file]').setInputFiles(chosen);
}

async function saveBackup(page: Page): Promise<Buffer> {
  await open(page, 'you/settings/');
  const [download] = await Promise.all([page.waitForEvent('download'), buttonNamed(page, 'Save a backup').tap()]);
  return readFileSync(await download.path());
}

const deckWith = (...pictures: Buffer[]): Record<string, Buffer> => ({
  'raft.md': Buffer.from(pictures.map((_, index) => `Q: Which log ${index}?\nA: ![](${index}.png)\n`).join('\n')),
  ...Object.fromEntries(pictures.map((picture, index) => [`${index}.png`, picture])),
});

/** Keeps a transaction on the pictures open, so that whatever stores a picture now waits. */
const holdPictures = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    const opening = indexedDB.open('quorum-images');
    await new Promise((resolve) => opening.addEventListener('success', resolve));
    const store = opening.result.transaction('images', 'readwrite').objectStore('images');
    const readAgain = (): void => store.count().addEventListener('success', readAgain);
    readAgain();
  });

/** Waits until the import or restore has begun, which is when it has written its note. */
const workNoted = (page: Page): Promise<void> =>
  expect
    .poll(() =>
      page.evaluate(async () => {
        if (!(await indexedDB.databases()).some(({ name }) => name === 'quorum-unfinished-work')) return 0;
        const opening = indexedDB.open('quorum-unfinished-work');
        await new Promise((resolve) => opening.addEventListener('success', resolve));
        const counting = opening.result.transaction('work').objectStore('work').count();
        await new Promise((resolve) => counting.addEventListener('success', resolve));
        opening.result.close();
        return counting.result;
      }),
    )
    .toBe(1);

test('an unpacked backup and an interrupted restore each say what is missing, and the ZIP file brings it', async ({
  page,
  newDevice,
}) => {
  await writeCardWithImage(page, 'Which log?', 'This one:', 4);
  const zip = await saveBackup(page);
  const [, text = []] = Object.entries(unzipSync(zip)).find(([name]) => name.endsWith('.jsonl')) ?? [];
  const phone = await newDevice();
  const main = phone.locator('main');
  await open(phone, 'you/settings/');
  await choose(phone, { 'quorum.jsonl': Buffer.from(text) });
  const missing = '1 image is missing, because this file contains only text. Choose the backup’s ZIP file instead.';
  await expect(phone.getByRole('dialog')).toContainText(missing);
  await buttonNamed(phone, 'Restore progress').tap();
  await expect(main).toContainText(`Progress restored (1 answer or change). ${missing}`);
  await saveBackup(phone);
  await expect(main).toContainText('The backup is missing 1 image');
  await expect(main).toContainText('1 image on your cards isn’t on this device.');

  await choose(phone, { 'quorum.zip': zip });
  await buttonNamed(phone, 'Restore progress').waitFor();
  await holdPictures(phone);
  await buttonNamed(phone, 'Restore progress').tap();
  await workNoted(phone);
  await open(phone, '');
  await expect(main).toContainText('The restore of quorum.zip was interrupted, and 1 image is still missing');
  await phone.getByRole('link', { name: 'Restore again' }).tap();
  await choose(phone, { 'quorum.zip': zip });
  await buttonNamed(phone, 'Restore progress').tap();
  await expect(main).toContainText('Your progress was already here. Added 1 image.');
  await expect(main).not.toContainText(/interrupted|(not|n’t) on this device/);
  await expectImage(await openOwnCard(phone, 'Which log?'), 4);
});

test('the start after a killed import says so, until the learner dismisses it', async ({ site }) => {
  test.skip(process.platform === 'win32', 'there are no process groups to kill');
  const folder = await createProfileFolder();
  let browser = await startKillableBrowser(folder);
  try {
    let page = await browser.context.newPage();
    const databases = () => page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name));
    await open(page, `${site.url}you/settings/`);
    await expect.poll(databases).toContain('quorum-images');
    await open(page, `${site.url}cards/import/`);
    await choose(page, { 'deck.apkg': Buffer.from('Too many downloads, so try again tomorrow.') });
    await expect(page.locator('main')).toContainText('is named like a package but contains only text');
    await choose(page, deckWith(createNoisePng(1), createNoisePng(2)));
    await buttonNamed(page, 'Import 2 cards').waitFor();
    await holdPictures(page);
    await buttonNamed(page, 'Import 2 cards').click();
    await workNoted(page);
    await browser.kill();

    browser = await startKillableBrowser(folder);
    page = await browser.context.newPage();
    await open(page, site.url);
    await expect(page.locator('main')).toContainText(
      'The import of raft.md was interrupted, and 2 images are still missing',
    );
    await buttonNamed(page, 'Dismiss').click();
    await expect(page.locator('main')).not.toContainText('interrupted');
    await expect.poll(databases).not.toContain('quorum-unfinished-work');
  } finally {
    await browser.kill();
    await removeProfiles(folder);
  }
});

test('behind a proxy with a limit, the picture that is too large is named and the other one is sent', async ({
  page,
  github,
}) => {
  // Like nginx, the proxy sends its refusal without the CORS headers of the server behind it.
  github.intercept = ({ headers }) =>
    Number(headers['content-length']) > 1_000_000
      ? { status: 413, headers: { 'access-control-allow-origin': '' } }
      : undefined;
  await open(page, 'cards/import/');
  await choose(page, deckWith(createNoisePng(1, 950, 950), createNoisePng(2, 200, 200)));
  await buttonNamed(page, 'Import 2 cards').tap();
  await buttonNamed(page, 'Undo import').waitFor();
  await submitSyncAccess(page, (await github.newStorage()).access);
  await expect(syncStatusRegion(page)).toContainText('Quorum will try again soon');
  expect([...github.repositories.values()].flatMap((files) => [...files.keys()]).join()).toContain('.img');
  await syncNow(page);
  await expect(syncStatusRegion(page)).toContainText('1 image seems too large for your storage');
  await expect(syncStatusRegion(page)).toContainText('An image of 0.9 MB on the card “Which log 0?”');
});

test('a picture whose upload is dropped twice is not blamed, and goes with the next sync', async ({
  page,
  github,
  code,
}) => {
  github.intercept = ({ method, url, socket }) =>
    method === 'PUT' && url?.endsWith('.img') ? new Promise(() => void socket.destroy()) : undefined;
  await joinSync(page, code);
  await open(page, 'cards/import/');
  await choose(page, deckWith(createNoisePng(1, 400, 400), createNoisePng(2, 420, 420)));
  await buttonNamed(page, 'Import 2 cards').tap();
  await buttonNamed(page, 'Undo import').waitFor();
  await open(page, 'you/sync/');
  await expect(syncStatusRegion(page)).toContainText('Quorum will try again soon');
  await expect(syncStatusRegion(page)).not.toContainText('too large');
  github.intercept = () => undefined;
  await page.evaluate(() => dispatchEvent(new Event('online')));
  await expect(syncStatusRegion(page)).toContainText('Sent 2 images.');
});

test('a new answer is sent while the upload of a picture stalls', async ({ page, github, code }) => {
  const logWrites = () => github.requests.filter(({ method, url }) => method === 'PUT' && url.endsWith('.bin')).length;
  let stalls = 0;
  github.intercept = ({ url }) => (url?.endsWith('.img') ? new Promise(() => void stalls++) : undefined);
  await open(page, 'cards/import/');
  await choose(page, deckWith(createNoisePng(1, 900, 900), createNoisePng(2)));
  await buttonNamed(page, 'Import 2 cards').tap();
  await buttonNamed(page, 'Undo import').waitFor();
  await open(page, 'you/sync/');
  await page.getByLabel('Or paste the code').fill(code);
  await buttonNamed(page, 'Join').tap();
  await expect.poll(() => stalls).toBe(1);
  const before = logWrites();
  const tabs = page.getByRole('navigation', { name: 'Main' });
  await tabs.getByRole('link', { name: 'Progress' }).tap();
  await page.getByRole('link', { name: /^Settings/ }).tap();
  await page.getByRole('radio', { name: 'Dark' }).check();
  await tabs.getByRole('link', { name: 'Today', exact: true }).tap();
  await expect.poll(logWrites).toBe(before + 1);
  await expect.poll(() => stalls).toBe(2);
});
