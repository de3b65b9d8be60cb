/** The line on Today that offers to install the app. A headless browser makes no offer, so the tests imitate it. */
import type { Locator, Page } from '@playwright/test';
import { expect, waitForInstall, open, test } from '../support/app-test.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { restoreStudiedWeeks } from '../support/studied-weeks.ts';

test.use({ viewport: { width: 360, height: 740 } });

const line = (page: Page): Locator => page.getByRole('group', { name: 'Installing' });
const places = (page: Page): Promise<string[]> =>
  page
    .locator('main :is(h1, h2, section)')
    .evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())));

function offerToInstall(page: Page, outcome: 'accepted' | 'dismissed'): Promise<boolean> {
  return page.evaluate(
    (answer) => dispatchEvent(Object.assign(new Event('beforeinstallprompt'), { prompt: async () => answer })),
    { outcome },
  );
}

test('a first visit keeps an offer that comes before the app, says when it is ready, and moves nothing', async ({
  page,
}) => {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route('**/assets/*.js', (route) => released.then(() => route.continue()));
  await page.goto('', { waitUntil: 'domcontentloaded' });
  await expect(page.locator('html')).toHaveAttribute('data-keeps-taps');
  const before = await places(page);
  await offerToInstall(page, 'accepted');
  release();
  await page.unrouteAll({ behavior: 'wait' });
  await expect(line(page)).toContainText('Saving for offline use');
  await waitForInstall(page);
  await expect(line(page)).toContainText('Ready for offline use');
  await expect(line(page)).toBeInViewport({ ratio: 1 });
  expect(await places(page)).toEqual(before);
  await buttonNamed(page, 'Install').tap();
  await expect(line(page)).toBeHidden();
  expect(await places(page)).toEqual(before);
  expect(await page.evaluate(() => localStorage.getItem('quorum.install-dismissed'))).toBe('yes');
});

test('after a declined offer, Install names the browser’s menu, and Settings has the offer too', async ({ page }) => {
  await open(page, '');
  await offerToInstall(page, 'dismissed');
  await buttonNamed(page, 'Install').press('Enter');
  await expect(page.getByRole('dialog')).toBeHidden();
  await buttonNamed(page, 'Install').press('Enter');
  await expect(page.getByRole('dialog')).toContainText('Open your browser’s menu');
  await page.keyboard.press('Escape');
  await buttonNamed(page, 'Dismiss the offer').press('Enter');
  await expect(line(page)).toBeHidden();
  await expect(page.locator('main :focus')).toBeVisible();
  await open(page, 'you/settings/');
  await offerToInstall(page, 'accepted');
  await page.getByText('Install Quorum').tap();
  await buttonNamed(page, 'Install').tap();
  await expect(page.getByText('Quorum is installed')).toBeVisible();
});

test('an iPhone gets the steps at once, and once more with a backup when there is progress', async ({ page, site }) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'userAgent', { value: 'iPhone' }));
  const steps = page.getByRole('dialog').getByRole('listitem');
  await open(page, '');
  await expect(line(page).getByText('seven days')).toBeInViewport({ ratio: 1 });
  await buttonNamed(page, 'Install').tap();
  await expect(steps).toHaveText([
    /Share.*inside the … menu.*View More.*Add to Home Screen.*Open as Web App/,
    /new icon/,
  ]);
  await buttonNamed(page, 'Close').tap();
  await buttonNamed(page, 'Dismiss the offer').tap();

  await restoreStudiedWeeks(page, site.url);
  await open(page, '');
  await expect(line(page).getByText('seven days')).toBeInViewport({ ratio: 1 });
  await buttonNamed(page, 'Install').tap();
  await expect(steps).toHaveText([/^Save your progress.*Save a backup/, /Share/, /new icon/, /Restore a backup/]);
  const download = page.waitForEvent('download');
  await buttonNamed(page, 'Save a backup').tap();
  expect(await (await download).failure()).toBeNull();
});

for (const viewport of [
  { width: 360, height: 740 },
  { width: 390, height: 664 },
]) {
  test(`an iPhone of ${viewport.height} px shows the whole warning before and after the first question`, async ({
    page,
  }) => {
    await page.addInitScript(() => Object.defineProperty(navigator, 'userAgent', { value: 'iPhone' }));
    await page.setViewportSize(viewport);
    const isUncovered = (element: Element) => {
      const { left, top, bottom, width } = element.getBoundingClientRect();
      return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(left + width / 2, y)));
    };
    await open(page, '');
    await expect(line(page)).toContainText('offline');
    await expect.poll(() => line(page).evaluate(isUncovered)).toBe(true);
    await page.locator('main section button').first().tap();
    await buttonNamed(page, 'Show answer').tap();
    for (const part of [page.getByRole('link', { name: 'Start the first lesson' }), line(page)]) {
      await expect.poll(() => part.evaluate(isUncovered)).toBe(true);
    }
  });
}
