/**
 * Imports the maximum number of cards and restores them on another device, where both the card list and the global
 * search find them.
 */
import type { Page } from '@playwright/test';
import { MAX_IMPORT_CARDS } from '#optional/card-files/rules/limits.ts';
import { expect, open, test } from '#tests/e2e/support/app-test.ts';
import { buildLargeSheet } from '#tests/optional/card-files/support/card-files.ts';

const buttonNamed = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const chooseCsvFile = (page: Page, cardCount: number) =>
  page
    .locator('input[type=file]')
    .setInputFiles({ name: 'all.csv', mimeType: 'text/csv', buffer: Buffer.from(buildLargeSheet(cardCount)) });

test('20,000 own cards are imported, backed up, restored and found', async ({ page, browser, site }) => {
  await open(page, 'cards/import/');
  await chooseCsvFile(page, MAX_IMPORT_CARDS + 1);
  await expect(page.getByText(/more than 20,000 cards/)).toBeFocused();
  await chooseCsvFile(page, MAX_IMPORT_CARDS);
  await buttonNamed(page, 'Import 20000 cards').click();
  await expect(page.getByText('Added 20000 cards to your reviews.')).toBeFocused();
  await open(page, 'you/settings/');
  const [download] = await Promise.all([page.waitForEvent('download'), buttonNamed(page, 'Save a backup').click()]);

  const laptopContext = await browser.newContext({ baseURL: site.url });
  try {
    const laptop = await laptopContext.newPage();
    await open(laptop, 'you/settings/');
    const [chooser] = await Promise.all([
      laptop.waitForEvent('filechooser'),
      buttonNamed(laptop, 'Restore a backup').click(),
    ]);
    await chooser.setFiles(await download.path());
    await buttonNamed(laptop, 'Restore progress').click();
    await expect(laptop.locator('main').getByText(/^Progress restored/)).toBeVisible();

    await open(laptop, 'cards/?from=mine');
    await expect(laptop.getByRole('heading', { name: '20000 cards' })).toBeVisible();
    await laptop.getByLabel('Search cards').fill('service19991x');
    await expect(laptop.getByRole('list', { name: 'Cards' }).getByRole('listitem')).toHaveText([/service19991x/]);
    await open(laptop, 'search/?q=service20000x');
    await laptop.getByRole('link', { name: /service20000x/ }).click();
    await expect(laptop.getByRole('dialog', { name: 'Your card' })).toContainText('Réponse 20000,');

    // Importing the same file again finds nothing to change, which shows that every card arrived intact.
    await open(laptop, 'cards/import/');
    await chooseCsvFile(laptop, MAX_IMPORT_CARDS);
    await expect(laptop.getByText('Found 20000 cards: 20000 unchanged.')).toBeVisible();
  } finally {
    await laptopContext.close();
  }
});
