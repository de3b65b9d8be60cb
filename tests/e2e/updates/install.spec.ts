/**
 * Tests the banner on Today that offers to install the app. A headless browser never fires `beforeinstallprompt`, so
 * the tests fake it.
 */
import type { Locator, Page } from '@playwright/test';
import { expect, waitForInstall, open, test } from '../support/app-test.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { restoreStudiedWeeks } from '../support/studied-weeks.ts';
import { holdRequests } from '../support/hold-requests.ts';
import { tagWalkCases } from '../support/walk.ts';

test.use({ viewport: { width: 360, height: 740 } });

const installBanner = (page: Page): Locator => page.getByRole('group', { name: 'Installing' });
const measureLayout = (page: Page): Promise<string[]> =>
  page
    .locator('main :is(h1, h2, section)')
    .evaluateAll((elements) => elements.map((element) => JSON.stringify(element.getBoundingClientRect())));

function isUncovered(element: Element): boolean {
  const { left, top, bottom, width } = element.getBoundingClientRect();
  return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(left + width / 2, y)));
}

function offerToInstall(page: Page, outcome: 'accepted' | 'dismissed'): Promise<boolean> {
  return page.evaluate(
    (userChoice) => dispatchEvent(Object.assign(new Event('beforeinstallprompt'), { prompt: async () => userChoice })),
    { outcome },
  );
}

test('a first visit keeps an install offer that arrives before the app loads, and reports offline readiness with no layout shift', async ({
  page,
}) => {
  const release = await holdRequests(page, '**/assets/*.js');
  await page.goto('', { waitUntil: 'domcontentloaded' });
  await expect(page.locator('html')).toHaveAttribute('data-keeps-taps');
  const initialLayout = await measureLayout(page);
  await offerToInstall(page, 'accepted');
  release();
  await expect(installBanner(page)).toContainText('Saving for offline use');
  await waitForInstall(page);
  await expect(installBanner(page)).toContainText('Ready for offline use');
  await expect.poll(() => installBanner(page).evaluate(isUncovered)).toBe(true);
  expect(await measureLayout(page)).toEqual(initialLayout);
  await buttonNamed(page, 'Install').tap();
  await expect(installBanner(page)).toBeHidden();
  expect(await measureLayout(page)).toEqual(initialLayout);
  expect(await page.evaluate(() => localStorage.getItem('quorum.install-dismissed'))).toBe('yes');
});

test('after a declined offer, Install points to the browser’s menu, and Settings also offers to install', async ({
  page,
}) => {
  await open(page, '');
  await offerToInstall(page, 'dismissed');
  await buttonNamed(page, 'Install').press('Enter');
  await expect(page.getByRole('dialog')).toBeHidden();
  await buttonNamed(page, 'Install').press('Enter');
  await expect(page.getByRole('dialog')).toContainText('Open your browser’s menu');
  await page.keyboard.press('Escape');
  await buttonNamed(page, 'Dismiss the offer').press('Enter');
  await expect(installBanner(page)).toBeHidden();
  await expect(page.locator('main :focus')).toBeVisible();
  await open(page, 'you/settings/');
  await offerToInstall(page, 'accepted');
  await page.getByText('Install Quorum').tap();
  await buttonNamed(page, 'Install').tap();
  await expect(page.getByText('Quorum is installed')).toBeVisible();
});

test('an iPhone shows the install steps straight away, and shows them again with a backup step once there’s progress', async ({
  page,
  site,
}) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'userAgent', { value: 'iPhone' }));
  const steps = page.getByRole('dialog').getByRole('listitem');
  await open(page, '');
  await expect(installBanner(page).getByText('seven days')).toBeInViewport({ ratio: 1 });
  await buttonNamed(page, 'Install').tap();
  await expect(steps).toHaveText([
    /Share.*inside the … menu.*View More.*Add to Home Screen.*Open as Web App/,
    /new icon/,
  ]);
  await buttonNamed(page, 'Close').tap();
  await buttonNamed(page, 'Dismiss the offer').tap();

  await restoreStudiedWeeks(page, site.url);
  await open(page, '');
  await expect(installBanner(page).getByText('seven days')).toBeInViewport({ ratio: 1 });
  await buttonNamed(page, 'Install').tap();
  await expect(steps).toHaveText([/^Save your progress.*Save a backup/, /Share/, /new icon/, /Restore a backup/]);
  const download = page.waitForEvent('download');
  await buttonNamed(page, 'Save a backup').tap();
  expect(await (await download).failure()).toBeNull();
});

const viewports = [
  { width: 390, height: 664 },
  { width: 360, height: 740 },
];
for (const [viewport, details] of tagWalkCases(viewports, () => ['iPhone'])) {
  test(
    `a ${viewport.height} px tall iPhone shows the whole warning, even after an answer`,
    details,
    async ({ page }) => {
      await page.addInitScript(() => Object.defineProperty(navigator, 'userAgent', { value: 'iPhone' }));
      await page.setViewportSize(viewport);
      await open(page, '');
      await expect(installBanner(page)).toContainText('offline');
      await expect.poll(() => installBanner(page).evaluate(isUncovered)).toBe(true);
      await page.locator('main section button').first().tap();
      await buttonNamed(page, 'Show answer').tap();
      for (const target of [page.getByRole('link', { name: 'Start the first section' }), installBanner(page)]) {
        await expect.poll(() => target.evaluate(isUncovered)).toBe(true);
      }
    },
  );
}
