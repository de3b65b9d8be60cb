import type { Page } from '@playwright/test';
import { buildLargeSheet } from '#tests/optional/card-files/support/card-files.ts';
import { expect, waitForInstall, open, test } from '../support/app-test.ts';

const importSummary = (page: Page) => page.locator('main p:focus');

/**
 * 600 valid cards, then 600 rows with no answer. Both exceed the 500 items that the worker sends in one message
 * (`ITEMS_PER_CHUNK`).
 */
const sheet = `${buildLargeSheet(600)}\n${Array.from({ length: 600 }, (_, index) => `Open ${index}?,,`).join('\n')}`;

test('offline, the worker parses a sheet and compares it with the learner’s cards', async ({ page, context }) => {
  await open(page, 'cards/');
  await waitForInstall(page);
  await context.setOffline(true);
  await open(page, 'cards/import/');
  const file = { name: 'team.csv', mimeType: 'text/csv', buffer: Buffer.from(sheet) };
  await page.locator('[type=file]').setInputFiles(file);
  await expect(importSummary(page)).toHaveText('Found 600 new cards. 600 rows are skipped.');
  await page.getByRole('button', { name: 'Import 600 cards' }).tap();
  await expect(importSummary(page)).toHaveText('Added 600 cards to your reviews.');
  await page.getByRole('button', { name: 'Import other cards' }).tap();
  await page.locator('[type=file]').setInputFiles(file);
  await expect(importSummary(page)).toContainText(/600 cards.*(unchanged|already)/);
});
