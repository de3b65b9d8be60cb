/** The text size and theme settings. `screens.spec.ts` checks every screen in both themes and with large text. */
import { expect, open, test } from '../support/app-test.ts';
import { readStoredRow } from '#tests/e2e/support/database.ts';

test('when the learner changes the text size, the setting stays at the same place on the screen', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await open(page, 'you/settings/');
  const sizeGroup = page.getByRole('group', { name: 'Text size' });
  const getGroupTop = async () => (await sizeGroup.boundingBox())?.y ?? Number.NaN;
  for (const size of ['Larger', 'Normal']) {
    const radio = sizeGroup.getByRole('radio', { name: size, exact: true });
    await radio.scrollIntoViewIfNeeded();
    const topBefore = await getGroupTop();
    await radio.check();
    await expect.poll(async () => (await readStoredRow(page, 'settings', 'all'))?.textSize).toBe(size.toLowerCase());
    expect(Math.abs((await getGroupTop()) - topBefore)).toBeLessThan(2);
  }
});

test('the learner’s chosen theme overrides the device’s theme', async ({ page }) => {
  await open(page, 'you/settings/');
  const getColourScheme = () => page.evaluate(() => getComputedStyle(document.documentElement).colorScheme);
  for (const [name, deviceScheme, expectedScheme] of [
    ['Light', 'dark', 'light'],
    ['Dark', 'light', 'dark'],
  ] as const) {
    await page.emulateMedia({ colorScheme: deviceScheme });
    await page.getByRole('radio', { name, exact: true }).check();
    await expect.poll(getColourScheme).toBe(expectedScheme);
  }
});
