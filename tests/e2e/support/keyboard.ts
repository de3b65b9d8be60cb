/** Operates a page with the keyboard alone. */
import { expect, type Locator, type Page } from '@playwright/test';

/** No screen has more elements than this that Tab can reach. */
const MOST_STOPS = 80;

const hasFocus = (target: Locator): Promise<boolean> =>
  target.evaluateAll((elements) => elements.some((element) => element === document.activeElement));

/** Presses Tab until `target` has the focus, and fails if it cannot be reached. */
export async function tabTo(page: Page, target: Locator): Promise<void> {
  // Unlike `expect`, this waits long enough in the bench too, which has no configuration of Playwright.
  await target.first().waitFor();
  for (let stops = 0; stops < MOST_STOPS; stops++) {
    if (await hasFocus(target)) return;
    await page.keyboard.press('Tab');
  }
  await expect(target).toBeFocused();
}

/** Moves the focus to an element with Tab, and presses Enter. Like a click, it waits while the element is disabled. */
export async function pressWithKeyboard(page: Page, target: Locator): Promise<void> {
  await target.and(page.locator(':not([aria-disabled=true])')).first().waitFor();
  await tabTo(page, target);
  await page.keyboard.press('Enter');
}

/** Whether a fixed bar covers the lower end of the element that has the focus. */
export const isFocusCovered = (page: Page): Promise<boolean> =>
  page.evaluate(() => {
    const focused = document.activeElement;
    if (focused === null) return false;
    const { left, bottom } = focused.getBoundingClientRect();
    let above = document.elementFromPoint(left + 4, bottom - 4);
    while (above !== null && !above.contains(focused)) {
      if (/sticky|fixed/.test(getComputedStyle(above).position)) return true;
      above = above.parentElement;
    }
    return false;
  });
