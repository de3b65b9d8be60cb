import type { Page } from '@playwright/test';
import type { CheckBank } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import { open } from './app-test.ts';

/** Starts a check that asks only this item. The test must not let a service worker start, which would serve the real bank. */
export async function startSingleItemCheck(page: Page, bank: CheckBank, item: Item): Promise<void> {
  // A drill goes into the bank like a question that an author wrote, so it needs an id like theirs.
  const json: CheckBank = {
    ...bank,
    items: [{ ...item, id: item.id.replaceAll('/', '-') }],
    drills: [],
    extraSteps: {},
  };
  await page.route('**/content/check-*.json', (route) => route.fulfill({ json }));
  await open(page, `check/${bank.module.id}/`);
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await page.getByRole('button', { name: 'Think so' }).waitFor();
}
