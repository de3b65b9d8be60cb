/** Helpers that read an article as a learner would. */
import { expect, type Locator, type Page } from '@playwright/test';
import { open } from './app-test.ts';
import { waitForNextFrame } from './frames.ts';

/** Opens an article, and waits until it has read the log and moved to the reading position. */
export async function openArticle(page: Page, path: string): Promise<void> {
  await open(page, path);
  await expect(page.locator('[data-article=loaded]:focus-within')).toBeAttached();
  await waitForNextFrame(page);
}

export async function scrollToId(page: Page, id: string): Promise<void> {
  await page.locator(`[id="${id}"]`).evaluate((element) => element.scrollIntoView());
  await waitForNextFrame(page);
}

export const articleOptionButtons = (page: Page, id: string): Locator =>
  page.locator(`[id="${id}"] [data-option] > button`);

/** Reveals every answer, then opens the flashcards. */
export async function readArticle(page: Page): Promise<void> {
  const showAnswerButtons = page.getByRole('button', { name: 'Show answer' });
  for (let remaining = await showAnswerButtons.count(); remaining > 0; remaining--) {
    await showAnswerButtons.first().click();
    await expect(showAnswerButtons).toHaveCount(remaining - 1);
  }
  await page.getByRole('button', { name: /^Finish with/ }).click();
}
