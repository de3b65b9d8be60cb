/** Helpers that operate a page using only the keyboard. */
import { expect, type Locator, type Page } from '@playwright/test';

/** No screen has more tab stops than this. */
const MAX_TAB_STOPS = 80;

const hasFocus = (target: Locator): Promise<boolean> =>
  target.evaluateAll((elements) => elements.some((element) => element === document.activeElement));

/** Presses Tab until `target` has focus, and fails if it can't be reached. */
export async function tabTo(page: Page, target: Locator): Promise<void> {
  // Unlike `expect`, `waitFor` also waits long enough in the benchmarks, which run without a Playwright config.
  await target.first().waitFor();
  for (let stops = 0; stops < MAX_TAB_STOPS; stops++) {
    if (await hasFocus(target)) return;
    await page.keyboard.press('Tab');
  }
  await expect(target).toBeFocused();
}

/** Tabs to an element and presses Enter. Like a click, it waits while the element is disabled. */
export async function pressWithKeyboard(page: Page, target: Locator): Promise<void> {
  await target.and(page.locator(':not([aria-disabled=true])')).first().waitFor();
  await tabTo(page, target);
  await page.keyboard.press('Enter');
}

/** Whether a fixed or sticky bar covers the bottom of the focused element. */
export const isFocusCovered = (page: Page): Promise<boolean> =>
  page.evaluate(() => {
    const focusedElement = document.activeElement;
    if (focusedElement === null) return false;
    const { left, bottom } = focusedElement.getBoundingClientRect();
    let coveringElement = document.elementFromPoint(left + 4, bottom - 4);
    while (coveringElement !== null && !coveringElement.contains(focusedElement)) {
      if (/sticky|fixed/.test(getComputedStyle(coveringElement).position)) return true;
      coveringElement = coveringElement.parentElement;
    }
    return false;
  });
