/**
 * A `test` for tests that only look at pages and tap on them. All the tests in a worker share one tab, so the browser
 * keeps the app's files and compiled code cached. The tab's storage is cleared after each test.
 *
 * A test needs its own browser context instead if it covers storage, tabs, updates or the service worker, or adds a
 * script to the page.
 */
import { devices, type Page } from '@playwright/test';
import { serve } from '#build/hosting/serve.mjs';
import { firstMorning, test as base } from './app-test.ts';
import { thisVersion } from './builds.ts';
import { holdServiceWorker } from './hold-service-worker.ts';

interface SharedTab {
  readonly page: Page;
  readonly url: string;
}

export const test = base.extend<object, { readonly sharedTab: SharedTab }>({
  sharedTab: [
    async ({ browser }, use, { project }) => {
      const { url, close } = await serve({ root: thisVersion.outDir });
      const { locale = '', timezoneId = '', actionTimeout = 0 } = project.use;
      const context = await browser.newContext({ ...devices['Pixel 7'], locale, timezoneId, baseURL: url });
      context.setDefaultTimeout(actionTimeout);
      await context.clock.setFixedTime(firstMorning);
      await holdServiceWorker(context);
      const page = await context.newPage();
      await use({ page, url });
      await Promise.all([context.close(), close()]);
    },
    { scope: 'worker' },
  ],
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of what a fixture needs from here
  context: ({}, _use) => Promise.reject(new Error('A test that uses its context needs the `test` of app-test.ts.')),
  page: async ({ sharedTab, viewport, reducedMotion, colorScheme }, use) => {
    const { page } = sharedTab;
    if (viewport) await page.setViewportSize(viewport);
    await page.emulateMedia({ reducedMotion, colorScheme, media: null, forcedColors: null });
    await use(page);
    await resetTab(sharedTab);
  },
});

async function resetTab({ page, url }: SharedTab): Promise<void> {
  await page.unrouteAll();
  // The app saves its state on unload, so go to a URL that doesn't start the app before clearing the storage.
  await page.goto(`${url}version.json`);
  await page.evaluate(() => sessionStorage.clear());
  await page.goto('about:blank');
  const devTools = await page.context().newCDPSession(page);
  const storageTypes = 'local_storage,indexeddb,cache_storage';
  await devTools.send('Storage.clearDataForOrigin', { origin: new URL(url).origin, storageTypes });
  await devTools.send('Page.resetNavigationHistory');
  await devTools.detach();
}
