/** Assertions about what a screen reader would announce: the text of the focused element and of the live region. */
import { expect, type Page } from '@playwright/test';

/**
 * Waits until the focused element contains `text`. It mustn't have an ARIA label, because a screen reader would
 * announce only the label.
 */
export async function expectFocusOn(page: Page, text: string | RegExp): Promise<void> {
  await expect(page.locator(':focus:not([aria-label], [aria-labelledby])')).toContainText(text);
}

/** Waits until the active live region contains `text`. While a dialog is open, that's the dialog's own live region. */
export async function expectAnnounced(page: Page, text: string | RegExp): Promise<void> {
  await expect(page.locator('[role=status][aria-live]')).toContainText(text);
}
