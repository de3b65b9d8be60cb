/** A tab is left open, the learner goes on in another one, and then comes back to the first. */
import { openPuzzle } from '../support/puzzle-player.ts';
import type { Page } from '@playwright/test';
import { expect, open, test } from '../support/app-test.ts';
import { boardAction, tapMessage } from '../support/board.ts';
import { answerItem, readCurrentItem } from '../support/check-taker.ts';
import { reviewCounter, gradeCard, currentReviewCard, openReview, showAnswer } from '../support/learner.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { dumpDatabase, readStoredRows } from '#tests/e2e/support/database.ts';
import { seedStudiedWeeks } from '../support/studied-weeks.ts';

test.use({ serviceWorkers: 'block' });

/** Headless tabs are never hidden, so they do not hear by themselves that the learner is back. */
const returnTo = (page: Page) => page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
const questionOf = (page: Page) => currentReviewCard(page).locator('p:not(.kicker)').first();

async function answerNext(page: Page, number: number): Promise<void> {
  const item = await readCurrentItem(page, '5.3');
  await answerItem(page, item, true, 'Think so');
  await expect(page.getByRole('img', { name: `${number} answered` })).toBeVisible();
  await page.getByRole('button', { name: /^(Next|See results)$/ }).click();
}

test('a check that was passed elsewhere shows that result', async ({ page, context }) => {
  await open(page, 'check/5.3/');
  await buttonNamed(page, 'Start').click();
  await expect.poll(() => readStoredRows(page, 'check')).toHaveLength(1);
  await answerNext(page, 1);
  const other = await context.newPage();
  await open(other, 'check/5.3/#continue');
  await answerNext(other, 2);
  await expect(page.getByRole('img', { name: 'Question 3 of 10, 2 answered' })).toBeVisible();
  for (let number = 3; number <= 10; number++) await answerNext(other, number);
  const result = other.getByRole('heading', { name: 'A perfect score: 10 of 10' });

  await expect(page.getByRole('heading', { name: await result.innerText() })).toBeVisible();
  await expect(page.locator('main').getByText('You finished this check in another tab')).toBeVisible();
  const kinds = (await dumpDatabase(page)).events.map(({ kind }) => kind);
  expect(kinds.filter((kind) => kind === 'checkAnswered')).toHaveLength(10);
  expect(kinds.filter((kind) => kind === 'checkFinished')).toHaveLength(1);
});

test('a review does not ask the cards again that were graded elsewhere', async ({ page, context, site }) => {
  await seedStudiedWeeks(page, site.url);
  await openReview(page);
  const total = Number(/of (\d+)/.exec(await reviewCounter(page).innerText())?.[1]);
  const other = await context.newPage();
  await openReview(other);
  await gradeCard(other, 'Good');
  await gradeCard(other, 'Good');
  await returnTo(page);
  await expect(reviewCounter(page)).toHaveText(`1 of ${total - 2}`);
});

test('a cram goes on at the place that the other tab has reached', async ({ page, context }) => {
  const answer = async (tab: Page) => {
    await showAnswer(tab);
    await buttonNamed(tab, 'Got it').click();
    await expect(buttonNamed(tab, 'Show answer')).toBeVisible();
  };
  await open(page, 'cards/cram/?module=5.1');
  await answer(page);
  const other = await context.newPage();
  await open(other, 'cards/cram/?module=5.1');
  await answer(other);
  await answer(other);
  const reached = await questionOf(other).innerText();
  await returnTo(page);
  await expect(questionOf(page)).toHaveText(reached);
  await other.reload();
  await expect(questionOf(other)).toHaveText(reached);
});

test('a round of a puzzle that was solved elsewhere stays solved', async ({ page, context }) => {
  await openPuzzle(page, 'puzzles/charged-or-not/');
  const other = await context.newPage();
  await openPuzzle(other, 'puzzles/charged-or-not/');
  await boardAction(other, 'pays 20').click();
  await tapMessage(other, 'Deliver');
  await boardAction(other, 'times out').click();
  const rounds = async () => Object.values((await readStoredRows(page, 'puzzle'))[0]?.rounds ?? {});
  await expect.poll(rounds).toMatchObject([{ isSolved: true, open: null }]);
  await returnTo(page);
  await boardAction(page, 'pays 20').click();
  await returnTo(page);
  await open(page, '');
  await expect.poll(rounds).toMatchObject([{ isSolved: true, open: { path: [expect.anything()] } }]);
});
