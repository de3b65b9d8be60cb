/**
 * Storing the whole app on the device takes longer than many tests. So the app's call to register its service worker
 * waits until a test asks for the worker, which `installed` does.
 */
import type { BrowserContext, Page } from '@playwright/test';

export async function holdServiceWorker(context: BrowserContext): Promise<void> {
  await context.addInitScript(() => {
    // A page without HTTPS has no service workers.
    if (!('serviceWorker' in navigator)) return;
    const { register } = ServiceWorkerContainer.prototype;
    ServiceWorkerContainer.prototype.register = async function (...given) {
      if (!Reflect.has(window, 'isWorkerWanted')) {
        await new Promise((resolve) => addEventListener('workerwanted', resolve));
      }
      return register.apply(this, given);
    };
  });
}

/** For tests that need the worker from the start, for example because they watch its install fail. */
export async function allowServiceWorker(context: BrowserContext): Promise<void> {
  await context.addInitScript(unblockWorkerInPage);
}

/** Lets this page and all later pages of its context register the worker. */
export async function releaseServiceWorker(page: Page): Promise<void> {
  // Playwright blocks service workers by replacing this method, and the test would then wait in vain.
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
