/** Reads an article as a learner would. */
import { expect, type Locator, type Page } from '@playwright/test';
import { open } from './app-test.ts';

/** Waits until the article has read the log and gone to its place. */
export async function openArticle(page: Page, path: string): Promise<void> {
  await open(page, path);
  await expect(page.locator('[data-article=loaded]:focus-within')).toBeAttached();
  await waitForNextFrame(page);
}

/** By then, the page has handled any scrolling. */
export const waitForNextFrame = (page: Page): Promise<void> =>
  page.evaluate(() => new Promise((done) => new ResizeObserver(done).observe(document.body)).then(() => {}));

export async function scrollToId(page: Page, id: string): Promise<void> {
  await page.locator(`[id="${id}"]`).evaluate((element) => element.scrollIntoView());
  await waitForNextFrame(page);
}

export const articleOptionButtons = (page: Page, id: string): Locator =>
  page.locator(`[id="${id}"] [data-option] > button`);

/** Has every answer shown, and opens the flashcards. */
export async function readArticle(page: Page): Promise<void> {
  const show = page.getByRole('button', { name: 'Show answer' });
  for (let left = await show.count(); left > 0; left--) {
    await show.first().click();
    await expect(show).toHaveCount(left - 1);
  }
  await page.getByRole('button', { name: /^Finish with/ }).click();
}
