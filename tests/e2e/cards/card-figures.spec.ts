/** The figure below an answer can be seen whole on a phone, and each of its signs has one meaning. */
import type { Locator, Page } from '@playwright/test';
import { expect, open } from '../support/app-test.ts';
import { readShippedDeck } from '../support/course.ts';
import { currentReviewCard } from '../support/learner.ts';
import { test } from '#tests/e2e/support/shared-tab-test.ts';

test.use({ viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });

/** Crams one card, which leaves it the least room, because the outlook of the round stands above it. */
async function showFigure(page: Page, id: string): Promise<Locator> {
  const prompt = readShippedDeck().cards.find((card) => card.id === id)?.prompt ?? '';
  await open(page, `cards/cram/?q=${encodeURIComponent(prompt.match(/\p{L}+/gu)?.join(' ') ?? '')}`);
  await page.getByRole('button', { name: 'Show answer' }).tap();
  const figure = currentReviewCard(page).locator('div:has(> [data-scene])');
  await figure.waitFor();
  return figure;
}

test('when cramming, the buttons cover no part of a figure, and its question stays in view', async ({ page }) => {
  // Each has a figure of six or seven rows, and the first two also have a long question.
  const tallCards = ['second-vote-may-overturn', 'one-copy-and-wrong-promotion', 'skewed-stamp-beats-later-write'];
  const clipped: string[] = [];
  for (const id of tallCards) {
    const figure = await showFigure(page, id);
    const isWhole = await figure.evaluate((drawn) => {
      const footTop = document.querySelector('[data-foot]')?.getBoundingClientRect().top ?? 0;
      const headerBottom = document.querySelector('main header')?.getBoundingClientRect().bottom ?? Infinity;
      const questionTop = drawn.parentElement?.getBoundingClientRect().top ?? 0;
      return drawn.getBoundingClientRect().bottom <= footTop + 1 && questionTop >= Math.max(0, headerBottom);
    });
    if (!isWhole) clipped.push(id);
  }
  expect(clipped).toEqual([]);
});

test('a cross marks a fault, so a write that arrives and is dropped has none', async ({ page }) => {
  const crosses = 'path[d="M-5-5L5 5M5-5L-5 5"]';
  const crash = await showFigure(page, 'second-vote-may-overturn');
  await expect(crash.locator(crosses)).toHaveCount(1);
  await expect(crash.getByText('crash', { exact: true })).toBeVisible();
  const dropped = await showFigure(page, 'skewed-stamp-beats-later-write');
  await expect(dropped.locator(crosses)).toHaveCount(0);
  await expect(dropped.getByText(/\(dropped\)$/)).toBeVisible();
});
