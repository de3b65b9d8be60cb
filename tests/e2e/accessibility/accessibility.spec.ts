/** `tests/long/accessibility.spec.ts` checks every screen for learners who use a screen reader or large text. */
import { expect, open, test } from '../support/app-test.ts';
import { readStoredRow } from '#tests/e2e/support/database.ts';

test('when the learner changes the text size, the setting stays at the same place on the screen', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await open(page, 'you/settings/');
  const sizes = page.getByRole('group', { name: 'Text size' });
  const top = async () => (await sizes.boundingBox())?.y ?? Number.NaN;
  for (const size of ['Larger', 'Normal']) {
    const choice = sizes.getByRole('radio', { name: size, exact: true });
    await choice.scrollIntoViewIfNeeded();
    const before = await top();
    await choice.check();
    await expect.poll(async () => (await readStoredRow(page, 'settings', 'all'))?.textSize).toBe(size.toLowerCase());
    expect(Math.abs((await top()) - before)).toBeLessThan(2);
  }
});

test('a theme that the learner has chosen wins over that of the device', async ({ page }) => {
  await open(page, 'you/settings/');
  const scheme = () => page.evaluate(() => getComputedStyle(document.documentElement).colorScheme);
  for (const [name, device, shown] of [
    ['Light', 'dark', 'light'],
    ['Dark', 'light', 'dark'],
  ] as const) {
    await page.emulateMedia({ colorScheme: device });
    await page.getByRole('radio', { name, exact: true }).check();
    await expect.poll(scheme).toBe(shown);
  }
});
