/** The installed app opens on Today, and the way from there to the first card must stay short. */
import type { Page } from '@playwright/test';
import { expect, waitForInstall, open, test } from '../support/app-test.ts';
import { captureElementStyles } from '#tests/e2e/support/element-styles.ts';
import { restoreStudiedWeeks, seedStudiedWeeks } from '../support/studied-weeks.ts';

test('the installed app has the learner’s settings at once, and requests its way to the first card in one wave', async ({
  page,
  context,
  site,
}) => {
  await restoreStudiedWeeks(page, site.url);
  await waitForInstall(page);
  await context.setOffline(true);
  // Only what Today itself names stays on the device, so a second wave of requests would fail.
  await page.evaluate(async (base) => {
    const today = await (await caches.match(`${base}index.html`, { ignoreSearch: true }))?.text();
    const cache = await caches.open(`workbox-precache-v2-${base}`);
    for (const { url } of await cache.keys()) {
      const file = url.slice(base.length);
      if (/^(assets|content)\//.test(file) && !today?.includes(file)) await cache.delete(url);
    }
  }, site.url);
  await page.goto('');
  await expect(page.locator('script[src$="boot.js"]')).not.toHaveAttribute('async');
  await page.locator('main a[href*="review/"]').first().click();
  await expect(page.getByRole('group', { name: 'Card' }).locator(':focus')).toBeVisible();
  await page.getByRole('button', { name: 'Show answer' }).click();
  await expect(page.getByRole('button', { name: /^Good/ })).toBeEnabled();
});

const WHOLE = 'link[href*="/style-"]';

/** The whole stylesheet is in the page but switched off, so the app does not wait for it. */
async function expectSameWithAllStyles(page: Page, selector: string): Promise<void> {
  const switchOff = (isOff: boolean) =>
    page.locator(WHOLE).evaluate(({ sheet }: HTMLLinkElement, value) => void (sheet!.disabled = value), isOff);
  await page.waitForFunction((link) => document.querySelector<HTMLLinkElement>(link)?.sheet, WHOLE);
  const whole = await captureElementStyles(page, selector);
  await switchOff(true);
  expect(await captureElementStyles(page, selector)).toEqual(whole);
  await switchOff(false);
}

for (const viewport of [
  { width: 360, height: 740 },
  { width: 1280, height: 800 },
]) {
  test(`the small stylesheet is enough for Today and the first card, ${viewport.width} px wide`, async ({
    page,
    site,
  }) => {
    await page.setViewportSize(viewport);
    await seedStudiedWeeks(page, site.url);
    await open(page, '');
    await page.locator('[data-visitor=returning]').waitFor();
    await expectSameWithAllStyles(page, 'header *, nav[aria-label=Main] *, main .stack > section:first-of-type *');
    await page.locator('main a[href*="review/"]').first().click();
    await expect(page.getByRole('button', { name: 'Show answer' })).toBeEnabled();
    await expectSameWithAllStyles(page, 'body *');
  });
}

test('a page beyond the daily path waits for the whole stylesheet, and the first card does not', async ({
  page,
  site,
}) => {
  await seedStudiedWeeks(page, site.url);
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route('**/assets/style-*.css', (route) => released.then(() => route.continue()));
  // The app would go on without the styles after a while.
  await page.addInitScript(() => {
    const { setTimeout: later } = window;
    Object.assign(window, { setTimeout: (run: () => void, ms = 0) => (ms >= 3000 ? 0 : later(run, ms)) });
  });
  await page.goto('', { waitUntil: 'domcontentloaded' });
  await page.locator('main a[href*="review/"]').first().click();
  await expect(page.getByRole('button', { name: 'Show answer' })).toBeEnabled();
  await page.goBack({ waitUntil: 'commit' });
  const loadedCode = page.waitForResponse('**/assets/learn-screen-*.js');
  await page.getByRole('link', { name: 'Learn', exact: true }).click();
  await loadedCode;
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Today');
  release();
  await expect(page.getByRole('heading', { level: 1 })).not.toHaveText('Today');
});
