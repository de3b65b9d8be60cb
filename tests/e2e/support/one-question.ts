import type { Page } from '@playwright/test';
import type { CheckBank } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import { open } from './app-test.ts';

/**
 * Starts a check that contains only this item. The test mustn't let a service worker start, because it would serve the
 * real question bank.
 */
export async function startSingleItemCheck(page: Page, bank: CheckBank, item: Item): Promise<void> {
  // A drill goes into the bank as if it were an authored question, so its ID needs the same format, without slashes.
  const singleItemBank: CheckBank = {
    ...bank,
    items: [{ ...item, id: item.id.replaceAll('/', '-') }],
    drills: [],
    extraSteps: {},
  };
  await page.route('**/content/check-*.json', (route) => route.fulfill({ json: singleItemBank }));
  await open(page, `check/${bank.module.id}/`);
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await page.getByRole('button', { name: 'Think so' }).waitFor();
}
