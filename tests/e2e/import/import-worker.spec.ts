/** A worker builds an import's preview. The main thread can do it too, so these tests check which of them did. */
import type { Page } from '@playwright/test';
import { buildLargeSheet } from '#tests/support/card-files.ts';
import { expect, waitForInstall, open, test } from '../support/app-test.ts';

const importSummary = (page: Page) => page.locator('main p:focus');

/** 600 cards, followed by more rows without an answer than the worker sends in one message. */
const sheet = `${buildLargeSheet(600)}\n${Array.from({ length: 600 }, (_, index) => `Open ${index}?,,`).join('\n')}`;

/** Imports the sheet, then previews it again. Resolves to true if the main thread loaded the parsers itself. */
async function importTwice(page: Page): Promise<boolean> {
  const requestedUrls: string[] = [];
  page.on('request', (request) => requestedUrls.push(request.url()));
  const file = { name: 'team.csv', mimeType: 'text/csv', buffer: Buffer.from(sheet) };
  await page.locator('[type=file]').setInputFiles(file);
  await expect(importSummary(page)).toHaveText('Found 600 new cards. 600 rows are skipped.');
  await page.getByRole('button', { name: 'Import 600 cards' }).tap();
  await expect(importSummary(page)).toHaveText('Added 600 cards to your reviews.');
  await page.getByRole('button', { name: 'Import other cards' }).tap();
  await page.locator('[type=file]').setInputFiles(file);
  await expect(importSummary(page)).toContainText(/600 cards.*(unchanged|already)/);
  return requestedUrls.some((url) => url.includes('text-preview-'));
}

test('offline, the worker parses a sheet and compares it with the learner’s cards', async ({ page, context }) => {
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
