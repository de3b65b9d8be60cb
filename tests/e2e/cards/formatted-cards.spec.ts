/**
 * A learner writes cards with formatting, formulas and images, studies them offline, and moves them to another device.
 */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect, waitForInstall, open } from '../support/app-test.ts';
import { test } from '../support/devices-test.ts';
import { reviewCounter, gradeButton, openReview, showAnswer, waitForReadingTime } from '../support/learner.ts';
import { findHorizontalOverflow } from '../support/overflow.ts';
import {
  enableMarkdown,
  fillNewCard,
  buttonNamed,
  chooseImage,
  expectImage,
  openOwnCard,
  createImageFile,
  saveCard,
  cardSideField,
  writeCardWithImage,
} from '../support/own-cards.ts';

test.use({ viewport: { width: 360, height: 740 } });

const MARKDOWN_ANSWER = `1. Ask the cache.
2. On a **miss**:
   - read the database
\`\`\`
row = database.read(key, consistency="strong", timeout_seconds=30)
\`\`\`
| Case | Trips |
|---|--:|
| miss | $\\frac{3}{2^n}$ |

![](https://example.org/cache.png) <img src=x> [run](javascript:alert(1))`;

/** Lists the files in the on-demand cache, each by the part of its name before the first hyphen. */
const listOnDemandFiles = (page: Page) =>
  page.evaluate(async () => {
    const cacheName = (await caches.keys()).find((key) => key.includes('on-demand'));
    return cacheName
      ? (await (await caches.open(cacheName)).keys()).map(({ url }) => url.replace(/.*\/|-.*/g, ''))
      : [];
  });

test('a formatted card with a formula and an image can be previewed, and reviewed offline', async ({
  page,
  context,
  site,
}) => {
  // Collects console errors and requests to other origins.
  const problems: string[] = [];
  page.on('console', (message) => message.type() === 'error' && problems.push(message.text()));
  page.on('request', (request) => request.url().includes(new URL(site.url).origin) || problems.push(request.url()));
  await open(page, '');
  await waitForInstall(page);
  expect(await listOnDemandFiles(page)).toEqual([]);
  await fillNewCard(page, 'How does **cache-aside** read?', MARKDOWN_ANSWER);
  await enableMarkdown(page);
  await chooseImage(page, createImageFile(1));
  const preview = page.getByRole('list', { name: 'Preview' });
  await expect(preview.locator('math mfrac')).toBeVisible();
  await expectImage(preview, 1);
  await saveCard(page);
  await expect(page.getByRole('list', { name: 'Cards' })).toContainText('How does cache-aside read?');
  await expect.poll(async () => (await listOnDemandFiles(page)).sort()).toEqual(['formulas', 'stix']);

  await context.setOffline(true);
  await open(page, 'review/');
  await page.getByRole('button', { name: 'Show answer' }).tap();
  const card = page.locator('main');
  await expect(card.locator('ol ul > li')).toHaveText('read the database');
  await expect(card.getByRole('cell').locator('math mfrac')).toBeVisible();
  await expect(card.locator('pre')).toHaveAttribute('tabindex', '0');
  await expect(card.locator('pre')).toHaveAttribute('data-scrolls', 'more');
  await expect(card.getByRole('link', { name: 'Picture at example.org' })).toHaveAttribute('target', '_blank');
  await expect(card).toContainText('<img src=x> run');
  await expect(card.getByRole('link', { name: 'run', exact: true })).toHaveCount(0);
  await expect.poll(() => page.evaluate(() => [...document.fonts].map(({ status }) => status))).toEqual(['loaded']);
  expect(await findHorizontalOverflow(page)).toEqual([]);
  await buttonNamed(page, 'Enlarge image').tap();
  await expectImage(page.getByRole('dialog', { name: 'Image' }), 1);
  await buttonNamed(page.getByRole('dialog'), 'Close').tap();
  await expect(buttonNamed(page, 'Enlarge image')).toBeFocused();

  // A missed card looks the same at the end of the review, even after a reload.
  await waitForReadingTime(page);
  await gradeButton(page, 'Again').tap();
  await expect(reviewCounter(page)).toHaveText(/retry 1/);
  await showAnswer(page);
  await gradeButton(page, 'Good').tap();
  await expect(page.getByRole('heading', { name: 'Your cards 1 missed' })).toBeVisible();
  await page.reload();
  await expect(card.getByRole('cell').locator('math mfrac')).toBeVisible();
  await expect(card).toContainText('<img src=x> run');
  await expectImage(card, 1);
  expect(await findHorizontalOverflow(page)).toEqual([]);
  expect(problems).toEqual([]);
});

test('a formula that has never been shown works offline, and until it would, Settings says so', async ({
  page,
  context,
}) => {
  // Only the first three cards are previewed. The service worker isn't installed yet, so nothing is cached.
  const rows = ['a', 'b', 'c', String.raw`\(\frac{n}{2}\)`].map((answer, index) => `Card ${index}?\t${answer}`);
  await open(page, 'cards/import/');
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'maths.txt', mimeType: '', buffer: Buffer.from(['#html:true', ...rows].join('\n')) });
  await buttonNamed(page, 'Import 4 cards').tap();
  await buttonNamed(page, 'Undo import').waitFor();
  await waitForInstall(page);
  await expect.poll(async () => (await listOnDemandFiles(page)).sort()).toEqual(['formulas', 'stix']);
  await open(page, 'you/settings/');
  await expect(page.getByText('Ready for offline use', { exact: true })).toBeVisible();

  await context.setOffline(true);
  await expect((await openOwnCard(page, 'Card 3?')).locator('math mfrac')).toBeVisible();
  await page.evaluate(() => caches.delete(`quorum-on-demand ${location.origin}/`));
  await open(page, 'you/settings/');
  await expect(page.getByRole('region', { name: 'Offline use' })).toContainText(/couldn’t download.*formulas/);
});

test('a long answer leaves its question in view', async ({ page }) => {
  await fillNewCard(page, 'Paxos?', 'It has two phases. '.repeat(100));
  await saveCard(page);
  await openReview(page);
  await showAnswer(page);
  await expect(page.getByText('Paxos?')).toBeInViewport({ ratio: 1 });
});

test('a learner with only plain cards loads neither the Markdown parser nor the image code', async ({ page }) => {
  await fillNewCard(page, 'Lease?', 'A lock that expires');
  await saveCard(page);
  const requestedUrls: string[] = [];
  page.on('request', (request) => requestedUrls.push(request.url()));
  await open(page, 'review/');
  await page.getByRole('button', { name: 'Show answer' }).tap();
  await expect(page.getByText('A lock that expires')).toBeVisible();
  expect(requestedUrls.filter((url) => /formatted|markdown|formulas|image/.test(url))).toEqual([]);
  expect(await page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name))).not.toContain(
    'quorum-images',
  );
});

test('images can come from the clipboard or the camera, and a file that isn’t a valid image is rejected', async ({
  page,
}) => {
  await fillNewCard(page, 'What is this?', '');
  await cardSideField(page, 'Question').evaluate(
    (field, bytes) => {
      const clipboardData = new DataTransfer();
      clipboardData.items.add(new File([new Uint8Array(bytes)], 'image.png', { type: 'image/png' }));
      field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    },
    [...createImageFile(2).buffer],
  );
  await expect(cardSideField(page, 'Question')).toHaveValue(/^What is this\?\n!\[\]\(image:[0-9a-f]{32}\)\n$/);

  await cardSideField(page, 'Answer').focus();
  await chooseImage(page, { ...createImageFile(3), buffer: createImageFile(3).buffer.subarray(0, 30) });
  await expect(page.getByRole('dialog')).toContainText('“log.png” is damaged, or isn’t an image');
  await expect(cardSideField(page, 'Answer')).toHaveValue('');

  const photoBase64 = await page.evaluate(() => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 3000, height: 1500 });
    return canvas.toDataURL('image/jpeg').split(',')[1] ?? '';
  });
  const jpeg = Buffer.from(photoBase64, 'base64');
  // An EXIF segment like a camera's, with orientation 6: rotate the photo by 90°.
  const exif = Buffer.from('ffe100224578696600004d4d002a00000008000101120003000000010006000000000000', 'hex');
  await chooseImage(
    page,
    { name: 'photo.jpg', mimeType: 'image/jpeg', buffer: Buffer.concat([jpeg.subarray(0, 2), exif, jpeg.subarray(2)]) },
    'Take photo',
  );
  await expect(page.getByRole('list', { name: 'Preview' }).locator('img').nth(1)).toHaveJSProperty(
    'naturalHeight',
    2400,
  );
});

test('a card of 40,000 characters is saved, one of 40,001 is rejected, and a long word wraps in search results', async ({
  page,
}) => {
  const word = 'Identifier'.repeat(11);
  await fillNewCard(page, word, 'a'.repeat(40_001 - word.length));
  await buttonNamed(page, 'Save').tap();
  await expect(page.getByRole('dialog')).toContainText(/40,000.*40,001/);
  await cardSideField(page, 'Answer').fill('a'.repeat(40_000 - word.length));
  await saveCard(page);
  await open(page, `search/?q=${word}`);
  await page.getByRole('link', { name: word }).waitFor();
  expect(await findHorizontalOverflow(page)).toEqual([]);
});

test('a backup brings images to another device, and undoing the restore removes them', async ({ page, newDevice }) => {
  await writeCardWithImage(page, 'Which log?', 'This one:', 4);
  await open(page, 'you/settings/#backup');
  const [download] = await Promise.all([page.waitForEvent('download'), buttonNamed(page, 'Save a backup').tap()]);
  expect(download.suggestedFilename()).toBe('quorum-distributed-systems-2026-03-02.zip');
  const otherDevice = await newDevice();
  const restore = async () => {
    await open(otherDevice, 'you/settings/#backup');
    const [chooser] = await Promise.all([
      otherDevice.waitForEvent('filechooser'),
      buttonNamed(otherDevice, 'Restore a backup').tap(),
    ]);
    await chooser.setFiles({
      name: 'backup.zip',
      mimeType: 'application/zip',
      buffer: readFileSync(await download.path()),
    });
    await expect(otherDevice.getByRole('dialog')).toContainText('with your own cards and 1 image.');
    await buttonNamed(otherDevice, 'Restore progress').tap();
    await expect(otherDevice.locator('main')).toContainText('Added 1 image.');
  };
  await restore();
  await expect(otherDevice.locator('main')).toContainText('This device stores 1 image');
  await buttonNamed(otherDevice, 'Undo this restore').tap();
  await expect(otherDevice.locator('main')).toContainText('Restore undone.');
  await expect(otherDevice.locator('main')).not.toContainText('This device stores');
  await restore();
  await expectImage(await openOwnCard(otherDevice, 'Which log?'), 4);
});

test('a long formula in a line of text wraps instead of scrolling', async ({ page }) => {
  await fillNewCard(page, 'Expand it.', '$(a+b)^6 = a^6 + 6a^5b + 15a^4b^2 + 20a^3b^3 + 15a^2b^4 + 6ab^5 + b^6$');
  await enableMarkdown(page);
  const formula = page.getByRole('list', { name: 'Preview' }).locator('[data-formula]:has(math)');
  expect(await formula.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
});
