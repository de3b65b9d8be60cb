/** The figure below a card's answer is fully visible on a phone. */
import type { Locator, Page } from '@playwright/test';
import { expect, open } from '../support/app-test.ts';
import { waitForNextFrame } from '../support/frames.ts';
import { readShippedDeck } from '../support/course.ts';
import { currentReviewCard } from '../support/learner.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';

test.use({ viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });

/**
 * Crams a single card and returns its figure. This is the tightest layout, because the round's time estimate is shown
 * above the card.
 */
async function showFigure(page: Page, id: string): Promise<Locator> {
  const prompt = readShippedDeck().cards.find((card) => card.id === id)?.prompt ?? '';
  await open(page, `cards/cram/?q=${encodeURIComponent(prompt.match(/\p{L}+/gu)?.join(' ') ?? '')}`);
  await page.getByRole('button', { name: 'Show answer' }).tap();
  const figure = currentReviewCard(page).locator('div:has(> [data-scene])');
  await figure.waitFor();
  // The app scrolls the figure clear of the footer in the next frame.
  await waitForNextFrame(page);
  return figure;
}

test('when cramming, the buttons cover no part of a figure, and its question stays in view', async ({ page }) => {
  // Each has a figure of six or seven rows, and the first two also have a long question.
  const tallCards = ['second-vote-may-overturn', 'one-copy-and-wrong-promotion', 'skewed-stamp-beats-later-write'];
  const clippedIds: string[] = [];
  for (const id of tallCards) {
    const figure = await showFigure(page, id);
    const isFullyVisible = await figure.evaluate((element) => {
      const footerTop = document.querySelector('[data-foot]')?.getBoundingClientRect().top ?? 0;
      const headerBottom = document.querySelector('main header')?.getBoundingClientRect().bottom ?? Infinity;
      const questionTop = element.parentElement?.getBoundingClientRect().top ?? 0;
      return element.getBoundingClientRect().bottom <= footerTop + 1 && questionTop >= Math.max(0, headerBottom);
    });
    if (!isFullyVisible) clippedIds.push(id);
  }
  expect(clippedIds).toEqual([]);
});
