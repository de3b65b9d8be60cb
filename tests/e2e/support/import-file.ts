/** Imports a text file through the import screen, in this version or in the last release. */
import type { Locator, Page } from '@playwright/test';
import { open } from './app-test.ts';
import { buttonNamed } from './own-cards.ts';

export const importSummary = (page: Page): Locator => page.locator('main').getByText(/^Found/);

/** If the import asks whether to update existing cards, `updateChoice` is the radio button to pick. */
export async function importFile(page: Page, name: string, text: string, updateChoice?: RegExp): Promise<void> {
  await open(page, 'cards/import/');
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), buttonNamed(page, 'Choose a file').tap()]);
  await chooser.setFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
  await importSummary(page).waitFor();
  if (updateChoice) await page.getByRole('radio', { name: updateChoice }).check();
  await buttonNamed(page, /^Import( \d|$)/).tap();
  await buttonNamed(page, /^Undo (import|update)$/).waitFor();
}
