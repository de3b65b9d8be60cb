/**
 * Extends Playwright's `test` with one server per worker and a frozen clock. The app's service worker isn't registered
 * until a test asks for it.
 */
import { test as base, type Page } from '@playwright/test';
import { serve, type ServedSite } from '#build/hosting/serve.mjs';
import { thisVersion } from './builds.ts';
import { holdServiceWorker, releaseServiceWorker } from './hold-service-worker.ts';

export { expect } from '@playwright/test';
/** Paths passed to `open` mustn't start with a slash, so that they resolve under the site's base path. */
export { waitForAppStart, openApp as open } from '#tests/support/browser.ts';

/** A Monday morning in Berlin, which is the current time in most tests. */
export const firstMorning = new Date('2026-03-02T09:00:00+01:00');

/**
 * Returns 09:00 on the day that's `days` after `firstMorning`. Assumes that there's no daylight saving change in
 * between.
 */
export const morningAfter = (days: number): Date => new Date(firstMorning.getTime() + days * 86_400_000);

interface WorkerFixtures {
  readonly site: ServedSite;
}

export const test = base.extend<object, WorkerFixtures>({
  site: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of what a fixture needs from here
    async ({}, use) => {
      const site = await serve({ root: thisVersion.outDir, base: thisVersion.base, noStore: true });
      await use(site);
      await site.close();
    },
    { scope: 'worker' },
  ],
  baseURL: async ({ site }, use) => use(site.url),
  context: async ({ context, serviceWorkers }, use) => {
    await context.clock.setFixedTime(firstMorning);
    if (serviceWorkers !== 'block') await holdServiceWorker(context);
    await use(context);
  },
});

/** Lets the app install its service worker, and waits until the whole app is cached and can run offline. */
export async function waitForInstall(page: Page): Promise<void> {
  await releaseServiceWorker(page);
  await page.evaluate(async () => {
    await navigator.serviceWorker.ready;
    if (navigator.serviceWorker.controller) return;
    await new Promise((resolve) =>
      navigator.serviceWorker.addEventListener('controllerchange', resolve, { once: true }),
    );
  });
}
