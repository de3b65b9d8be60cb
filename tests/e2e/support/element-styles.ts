import type { Page } from '@playwright/test';

/** Returns the position, size and main styles of the matching elements, one line per element. */
export const captureElementStyles = (page: Page, selector = 'body *'): Promise<readonly string[]> =>
  page.evaluate((pageSelector) => {
    // Finish any transitions first, because the buttons fade in once `boot.js` has run.
    for (const animation of document.getAnimations()) if (animation instanceof CSSTransition) animation.finish();
    return [...document.querySelectorAll(pageSelector)].map((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      const { color, backgroundColor, borderColor, display, opacity, fontSize } = getComputedStyle(element);
      const values = [x, y, width, height, color, backgroundColor, borderColor, display, opacity, fontSize];
      return `${element.outerHTML.slice(0, 60)}: ${values.join(' ')}`;
    });
  }, selector);
