import type { Page } from '@playwright/test';

/** The position, size and look of the elements, with one line for each. */
export const captureElementStyles = (page: Page, selector = 'body *'): Promise<readonly string[]> =>
  page.evaluate((wanted) => {
    // The buttons fade in when `boot.js` has run.
    for (const animation of document.getAnimations()) if (animation instanceof CSSTransition) animation.finish();
    return [...document.querySelectorAll(wanted)].map((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      const { color, backgroundColor, borderColor, display, opacity, fontSize } = getComputedStyle(element);
      const looks = [x, y, width, height, color, backgroundColor, borderColor, display, opacity, fontSize];
      return `${element.outerHTML.slice(0, 60)}: ${looks.join(' ')}`;
    });
  }, selector);
