/** Resizes the window, to check that the app keeps the learner's reading position. */
import { expect, type Locator, type Page, type ViewportSize } from '@playwright/test';
import { waitForNextFrame } from './frames.ts';

export const PORTRAIT_VIEWPORT = { width: 360, height: 740 };

/** Runs the app's pending timers, and the frames before and after them. */
export async function settle(page: Page): Promise<void> {
  for (let count = 0; count < 4; count++) await waitForNextFrame(page);
  await page.clock.runFor(1000);
  await waitForNextFrame(page);
}

/** Waits until the app is listening for scrolling, and turns off scroll anchoring, which Safari doesn't have. */
export async function prepareForResizing(page: Page): Promise<void> {
  const devTools = await page.context().newCDPSession(page);
  const query = { expression: "'scroll' in getEventListeners(document)", includeCommandLineAPI: true };
  await expect.poll(async () => (await devTools.send('Runtime.evaluate', query)).result.value).toBe(true);
  await page.evaluate(() => (document.body.style.overflowAnchor = 'none'));
}

export async function expectToStayInView(locator: Locator, sizes: readonly ViewportSize[]): Promise<void> {
  await settle(locator.page());
  for (const size of sizes) {
    await locator.page().setViewportSize(size);
    await settle(locator.page());
    await expect(locator, `at ${size.width} px`).toBeInViewport({ ratio: 0.3 });
  }
}
