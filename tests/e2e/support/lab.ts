/** Helpers for interacting with the cluster in the lab. */
import type { Locator, Page } from '@playwright/test';

/** A node's button. Its accessible name gives the node's role and any fault that it has. */
export const labNode = (page: Page, name: string): Locator => page.locator(`[data-node="${name}"]`);

/** Opens a node's dialog and presses the named buttons in order. */
export async function tapNode(page: Page, name: string, ...buttonNames: readonly string[]): Promise<void> {
  await labNode(page, name).click();
  for (const buttonName of buttonNames) {
    await page.getByRole('dialog').getByRole('button', { name: buttonName, exact: true }).click();
  }
}
