/** Waits for real frames. `requestAnimationFrame` can't do that, because Playwright's clock replaces it with a timer. */
import type { Page } from '@playwright/test';

/** Waits for the next frame, by which time the page has handled any scroll events. */
export const waitForNextFrame = (page: Page): Promise<void> =>
  page.evaluate(
    () =>
      new Promise<void>((resolve) => {
        const observer = new ResizeObserver(() => {
          observer.disconnect();
          resolve();
        });
        observer.observe(document.body);
      }),
  );

/** Waits for two frames: a board or a diagram measures its space in the first, and has adapted to it by the second. */
export async function waitForLayout(page: Page): Promise<void> {
  await waitForNextFrame(page);
  await waitForNextFrame(page);
}
