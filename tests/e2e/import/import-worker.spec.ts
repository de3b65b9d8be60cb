/** A worker makes the preview of an import. The page can do that too, so these tests look at who has done it. */
import type { Page } from '@playwright/test';
import { buildLargeSheet } from '#tests/support/card-files.ts';
import { expect, waitForInstall, open, test } from '../support/app-test.ts';

const result = (page: Page) => page.locator('main p:focus');

/** The rows without an answer are more than the worker sends in one message. */
const sheet = `${buildLargeSheet(600)}\n${Array.from({ length: 600 }, (_, index) => `Open ${index}?,,`).join('\n')}`;

/** Imports the sheet and previews it again. Resolves with whether the page has loaded the readers for itself. */
async function importTwice(page: Page): Promise<boolean> {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  const file = { name: 'team.csv', mimeType: 'text/csv', buffer: Buffer.from(sheet) };
  await page.locator('[type=file]').setInputFiles(file);
  await expect(result(page)).toHaveText('Found 600 new cards. 600 rows are skipped.');
  await page.getByRole('button', { name: 'Import 600 cards' }).tap();
  await expect(result(page)).toHaveText('Added 600 cards to your reviews.');
  await page.getByRole('button', { name: 'Import other cards' }).tap();
  await page.locator('[type=file]').setInputFiles(file);
  await expect(result(page)).toContainText(/600 cards.*(unchanged|already)/);
  return requested.some((url) => url.includes('text-preview-'));
}

test('offline, the worker reads a sheet and compares it with the learner’s cards', async ({ page, context }) => {
  await open(page, 'cards/');
  await waitForInstall(page);
  await context.setOffline(true);
  await open(page, 'cards/import/');
  expect(await importTwice(page)).toBe(false);
});

test('a browser without workers gives the same preview', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(globalThis, 'Worker'));
  await open(page, 'cards/import/');
  expect(await importTwice(page)).toBe(true);
});
