import type { Page } from '@playwright/test';
import { waitForLayout } from './frames.ts';

/**
 * If the page scrolls horizontally, returns its width and the first five elements that overflow. Otherwise, returns an
 * empty list.
 */
export const findHorizontalOverflow = (page: Page): Promise<readonly string[]> =>
  page.evaluate(() => {
    const { clientWidth, scrollWidth } = document.documentElement;
    if (scrollWidth <= clientWidth) return [];
    const overflowingElements = [...document.querySelectorAll('main *')].filter(
      (element) => element.getBoundingClientRect().right > clientWidth + 0.5,
    );
    return [`${scrollWidth} px`, ...overflowingElements.slice(0, 5).map((element) => element.outerHTML.slice(0, 120))];
  });

/** Resizes the viewport, and waits until the page has adapted to its new size. */
export async function resizeViewport(page: Page, width: number, height: number): Promise<void> {
  await page.setViewportSize({ width, height });
  await waitForLayout(page);
}
