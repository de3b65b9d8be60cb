/**
 * Caching the whole app takes longer than many tests do. So the app's call to register its service worker is held back
 * until a test asks for the worker, as `waitForInstall` does.
 */
import type { BrowserContext, Page } from '@playwright/test';

export async function holdServiceWorker(context: BrowserContext): Promise<void> {
  await context.addInitScript(() => {
    // A page without HTTPS has no service workers.
    if (!('serviceWorker' in navigator)) return;
    const { register } = ServiceWorkerContainer.prototype;
    ServiceWorkerContainer.prototype.register = async function (...args) {
      if (!Reflect.has(window, 'isWorkerWanted')) {
        await new Promise((resolve) => addEventListener('workerwanted', resolve));
      }
      return register.apply(this, args);
    };
  });
}

/**
 * Lets every page opened from now on register the worker straight away. This is for tests that need the worker from the
 * start, for example to watch its install fail.
 */
export async function allowServiceWorker(context: BrowserContext): Promise<void> {
  await context.addInitScript(unblockWorkerInPage);
}

/** Lets this page and all later pages of its context register the worker. */
export async function releaseServiceWorker(page: Page): Promise<void> {
  // Fail early if Playwright has blocked service workers by replacing `register`, rather than waiting for a timeout.
  if (await page.evaluate(() => String(navigator.serviceWorker.register).includes('blocked by Playwright'))) {
    throw new Error("This test waits for the service worker, but it runs with serviceWorkers: 'block'.");
  }
  await allowServiceWorker(page.context());
  await page.evaluate(unblockWorkerInPage);
}

/** Runs in the page, and only affects that page. */
export function unblockWorkerInPage(): void {
  Reflect.set(window, 'isWorkerWanted', true);
  dispatchEvent(new Event('workerwanted'));
}
