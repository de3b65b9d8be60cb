/** The largest import goes through a backup to another device, where both searches find its cards. */
import type { Page } from '@playwright/test';
import { MAX_IMPORT_CARDS } from '#study/card-files/limits.ts';
import { expect, open, test } from '#tests/e2e/support/app-test.ts';
import { buildLargeSheet } from '#tests/support/card-files.ts';
import { largestImportTag } from '../e2e/support/release-tags.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const choose = (page: Page, count: number) =>
  page
    .locator('input[type=file]')
    .setInputFiles({ name: 'all.csv', mimeType: 'text/csv', buffer: Buffer.from(buildLargeSheet(count)) });

test(
  '20,000 own cards are imported, backed up, restored and found',
  largestImportTag,
  async ({ page, browser, site }) => {
    await open(page, 'cards/import/');
    await choose(page, MAX_IMPORT_CARDS + 1);
    await expect(page.getByText(/more than 20,000 cards/)).toBeFocused();
    await choose(page, MAX_IMPORT_CARDS);
    await button(page, 'Import 20000 cards').click();
    await expect(page.getByText('Added 20000 cards to your reviews.')).toBeFocused();
    await open(page, 'you/settings/');
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save a backup').click()]);

    const laptop = await browser.newContext({ baseURL: site.url });
    try {
      const there = await laptop.newPage();
      await open(there, 'you/settings/');
      const [chooser] = await Promise.all([
        there.waitForEvent('filechooser'),
        button(there, 'Restore a backup').click(),
      ]);
      await chooser.setFiles(await download.path());
      await button(there, 'Restore progress').click();
      await expect(there.locator('main').getByText(/^Progress restored/)).toBeVisible();

      await open(there, 'cards/?from=mine');
      await expect(there.getByRole('heading', { name: '20000 cards' })).toBeVisible();
      await there.getByLabel('Search cards').fill('service19991x');
      await expect(there.getByRole('list', { name: 'Cards' }).getByRole('listitem')).toHaveText([/service19991x/]);
      await open(there, 'search/?q=service20000x');
      await there.getByRole('link', { name: /service20000x/ }).click();
      await expect(there.getByRole('dialog', { name: 'Your card' })).toContainText('Réponse 20000,');

      // Every text has arrived whole, because the sheet finds nothing to change.
      await open(there, 'cards/import/');
      await choose(there, MAX_IMPORT_CARDS);
      await expect(there.getByText('Found 20000 cards: 20000 unchanged.')).toBeVisible();
    } finally {
      await laptop.close();
    }
  },
);
