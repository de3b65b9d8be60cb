/** Sync's messages are in view on a small screen. */
import type { Locator } from '@playwright/test';
import { expect } from '../support/app-test.ts';
import { test } from '../support/devices-test.ts';
import { submitSyncAccess, syncStatusRegion } from '../support/syncing.ts';

for (const viewport of [
  { width: 360, height: 640 },
  { width: 1366, height: 650 },
]) {
  test(`at ${viewport.width} px, the result of setting up sync is on screen`, async ({ page, github }) => {
    /** Whether neither the window's edge nor a bar hides the element's top or bottom. */
    const isUncovered = (locator: Locator) =>
      locator.evaluate((element) => {
        const { left, top, bottom } = element.getBoundingClientRect();
        return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(left + 2, y)));
      });
    await page.setViewportSize(viewport);
    const { access } = await github.newStorage();
    await submitSyncAccess(page, { ...access, token: 'expired' } as typeof access);
    await expect.poll(() => isUncovered(page.locator('form').getByText(/rejected the token/))).toBe(true);
    await submitSyncAccess(page, access);
    await expect.poll(() => isUncovered(syncStatusRegion(page).getByText(/^Synced/))).toBe(true);
    expect(await isUncovered(page.getByRole('heading', { name: 'Sync is on' }))).toBe(true);
  });
}
