/** A learner leaves a tab open, continues in another one, and then comes back to the first. */
import { openPuzzle } from '../support/puzzle-player.ts';
import type { Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import { boardAction, tapMessage } from '../support/board.ts';
import { reviewCounter, gradeCard, currentReviewCard, openReview, showAnswer } from '../support/learner.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { readStoredRows } from '#tests/e2e/support/database.ts';
import { seedStudiedWeeks } from '../support/studied-weeks.ts';

test.use({ serviceWorkers: 'block' });

/** Imitates returning to a tab. Headless tabs are never hidden, so they don't get `visibilitychange` by themselves. */
const returnToTab = (page: Page) => page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
const cardQuestion = (page: Page) => currentReviewCard(page).locator('p:not(.kicker)').first();

test('a review skips the cards that were graded in another tab', async ({ page, context, site }) => {
  await seedStudiedWeeks(page, site.url);
  await openReview(page);
  const total = Number(/of (\d+)/.exec(await reviewCounter(page).innerText())?.[1]);
  const otherTab = await context.newPage();
  await openReview(otherTab);
  await gradeCard(otherTab, 'Good');
  await gradeCard(otherTab, 'Good');
  await returnToTab(page);
  await expect(reviewCounter(page)).toHaveText(`3 of ${total}`);
});

test('a cram session continues from the card that the other tab has reached', async ({ page, context }) => {
  const answerCard = async (tab: Page) => {
    await showAnswer(tab);
    await buttonNamed(tab, 'Got it').click();
    await expect(buttonNamed(tab, 'Show answer')).toBeVisible();
  };
  await open(page, 'cards/cram/?module=5.1');
  await answerCard(page);
  const otherTab = await context.newPage();
  await open(otherTab, 'cards/cram/?module=5.1');
  await answerCard(otherTab);
  await answerCard(otherTab);
  const latestQuestion = await cardQuestion(otherTab).innerText();
  await returnToTab(page);
  await expect(cardQuestion(page)).toHaveText(latestQuestion);
  await otherTab.reload();
  await expect(cardQuestion(otherTab)).toHaveText(latestQuestion);
});

test('a puzzle round that was solved in another tab stays solved', async ({ page, context }) => {
  await openPuzzle(page, 'puzzles/charged-or-not/');
  const otherTab = await context.newPage();
  await openPuzzle(otherTab, 'puzzles/charged-or-not/');
  await boardAction(otherTab, 'pays 20').click();
  await tapMessage(otherTab, 'Deliver');
  await boardAction(otherTab, 'times out').click();
  const readRounds = async () => Object.values((await readStoredRows(page, 'puzzle'))[0]?.rounds ?? {});
  await expect.poll(readRounds).toMatchObject([{ isSolved: true, open: null }]);
  await returnToTab(page);
  await boardAction(page, 'pays 20').click();
  await returnToTab(page);
  await open(page, '');
  await expect.poll(readRounds).toMatchObject([{ isSolved: true, open: { path: [expect.anything()] } }]);
});
