/** Asserts what a screen reader is given to say: the words that have the focus, and those in the live region. */
import { expect, type Page } from '@playwright/test';

/** Waits until the focus is on these words themselves. On a labelled box, a screen reader would say only the label. */
export async function expectFocusOn(page: Page, words: string | RegExp): Promise<void> {
  await expect(page.locator(':focus:not([aria-label], [aria-labelledby])')).toContainText(words);
}

/** Waits for these words in the live region that can be heard, which is the dialog's own while one is open. */
export async function expectAnnounced(page: Page, words: string | RegExp): Promise<void> {
  await expect(page.locator('[role=status][aria-live]')).toContainText(words);
}
