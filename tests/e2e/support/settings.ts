import { expect, type Page } from '@playwright/test';
import { open } from './app-test.ts';

/** Opens Settings and waits for the parts that come late, because they would move a button away from under a tap. */
export async function openSettings(page: Page, fragment = ''): Promise<void> {
  await open(page, `you/settings/${fragment}`);
  await expect(page.getByLabel('New cards a day')).toBeVisible();
  await expect(page.getByText(/ready for offline use/)).toBeVisible();
}
