/** Helpers for interacting with the cluster in the lab. */
import type { Locator, Page } from '@playwright/test';
import { open } from './app-test.ts';
import { buttonNamed } from './own-cards.ts';

/** A node's button. Its accessible name gives the node's role and any fault that it has. */
export const labNode = (page: Page, name: string): Locator => page.locator(`[data-node="${name}"]`);

/** Opens a node's dialog and presses the named buttons in order. */
export async function tapNode(page: Page, name: string, ...buttonNames: readonly string[]): Promise<void> {
  await labNode(page, name).click();
  for (const buttonName of buttonNames) {
    await page.getByRole('dialog').getByRole('button', { name: buttonName, exact: true }).click();
  }
}

export const currentDialog = (page: Page): Locator => page.locator('dialog[open]');
export const messagesButton = (page: Page): Locator => page.locator('button', { hasText: /^Messages \(/ });

/** Opens the most crowded board, at a moment when messages are in flight. */
export async function openCrowdedLab(page: Page): Promise<void> {
  await open(page, 'lab/#protocol=raft&size=7&seed=1&rounds=50&time=900');
  do await buttonNamed(page, 'Next step').press('s');
  while (await buttonNamed(page, 'Messages (0)').isVisible());
}
