/** A learner moves from Anki by importing a package, or drops a large sheet on the page. */
import type { Page } from '@playwright/test';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { buildAnkiPackage, ANKI_CREATION_DAY } from '#tests/optional/card-files/support/anki-packages.ts';
import { buildLargeSheet } from '#tests/optional/card-files/support/card-files.ts';
import { createNoisePng } from '#tests/support/images.ts';
import { expect, firstMorning, open } from '../support/app-test.ts';
import { test } from '../support/devices-test.ts';
import { findHorizontalOverflow } from '../support/overflow.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';

test.use({ viewport: { width: 360, height: 740 }, serviceWorkers: 'block' });

const importSummary = (page: Page) => page.locator('main p:focus');
const cardRows = (page: Page) => page.getByRole('list', { name: 'Cards' }).getByRole('listitem');

/** 40 days after the first morning. Anki counts due dates in days since the collection was created. */
const due = Math.floor(Number(firstMorning) / DAY_MS) + 40 - ANKI_CREATION_DAY;
const ankiPackage = buildAnkiPackage(
  [
    { fields: ['Lease?', 'A <b>lock</b><img src=lock.png>'], cards: [{ deck: 'Ops', type: 2, due, ivl: 50 }] },
    { fields: ['Hund', 'dog'], cards: [{ deck: 'German' }] },
  ],
  3,
  { 'lock.png': createNoisePng(1) },
);

async function chooseImportFiles(page: Page, files: Readonly<Record<string, Buffer>>): Promise<void> {
  await open(page, 'cards/import/');
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), buttonNamed(page, 'Choose a file').tap()]);
  await chooser.setFiles(
    Object.entries(files).map(([name, buffer]) => ({ name, mimeType: 'application/octet-stream', buffer })),
  );
}

test('a package imports the chosen decks with their images and history, and a damaged package changes nothing', async ({
  page,
}) => {
  await chooseImportFiles(page, { 'half.apkg': ankiPackage.subarray(0, 2000) });
  await expect(importSummary(page)).toContainText('This package is damaged or incomplete');
  expect((await dumpDatabase(page)).events).toEqual([]);

  await chooseImportFiles(page, { 'mine.apkg': ankiPackage });
  await expect(importSummary(page)).toHaveText('Found 2 new cards.');
  await expect(page.getByRole('list', { name: 'Preview' }).locator('img')).toHaveJSProperty('naturalWidth', 40);
  await page.getByLabel('German (1)').tap();
  await expect(buttonNamed(page, 'Import 1 card')).toBeVisible();
  await page.getByRole('radio', { name: /^Yes, continue/ }).check();
  expect(await findHorizontalOverflow(page)).toEqual([]);
  await buttonNamed(page, 'Import 1 card').tap();
  await expect(importSummary(page)).toHaveText(/Added 1 card.*history of 1 card/);
  await open(page, 'cards/?q=tag:ops');
  await expect(cardRows(page)).toContainText([/Lease\?.*in 6 weeks/s]);
});

test('dropping a large sheet on a device that’s out of space changes nothing, and it imports completely once there’s space', async ({
  page,
  site,
}) => {
  const devTools = await page.context().newCDPSession(page);
  const { origin } = new URL(site.url);
  await devTools.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 200_000 });
  await open(page, 'cards/import/');
  await page.locator('main').evaluate((main, text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], 'team.csv'));
    main.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, buildLargeSheet(2500));
  await expect(importSummary(page)).toHaveText('Found 2500 new cards.');
  const [worker] = await Promise.all([page.waitForEvent('worker'), buttonNamed(page, 'Import 2500 cards').tap()]);
  expect(worker.url()).toContain('log-worker');
  await expect(importSummary(page)).toContainText(/Nothing was changed.*out of space/);
  expect((await dumpDatabase(page)).events).toEqual([]);
  await devTools.send('Storage.overrideQuotaForOrigin', { origin });
  await buttonNamed(page, 'Import 2500 cards').tap();
  await page.getByRole('link', { name: 'See your cards' }).tap();
  await expect(page.getByRole('list', { name: 'Counts' })).toContainText('2500 cards');
});
