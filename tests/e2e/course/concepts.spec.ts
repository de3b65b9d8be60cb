/** The key concept cards and the "questions to ask", on a small phone. */
import type { Page } from '@playwright/test';
import { isPinned } from '#tests/support/pinned-course.ts';
import { expect, open, test } from '../support/app-test.ts';
import { readConceptPages } from '../support/course.ts';
import { gradeCard } from '../support/learner.ts';

test.use({ viewport: { width: 360, height: 740 } });

const pageTitle = (page: Page) => page.getByRole('heading', { level: 1 });
const mainButton = (page: Page) =>
  page
    .locator('[data-foot] a')
    .filter({ hasNotText: /Stop here|Done for today/ })
    .last();
const cardsRow = (page: Page) => page.getByRole('list', { name: 'Mastery' }).locator('summary');
const questionLink = (page: Page) => page.getByRole('link', { name: /^A question to ask/ });

async function expectQuestionInView(page: Page) {
  const buttonBox = await mainButton(page).boundingBox();
  const questionBox = await questionLink(page).boundingBox();
  expect(questionBox!.y + questionBox!.height, page.url()).toBeLessThanOrEqual(buttonBox!.y);
}

async function swipe(page: Page, deltaX: number, deltaY = 0) {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: 180, y: 300 }] });
  await devTools.send('Input.dispatchTouchEvent', {
    type: 'touchMove',
    touchPoints: [{ x: 180 + deltaX, y: 300 + deltaY }],
  });
  await devTools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}

test('each card fits the screen without scrolling, and the right arrow key goes to the next card', async ({ page }) => {
  await open(page, 'concepts/');
  await page.getByRole('link', { name: /Latency/ }).tap();
  for (const { id, name, drawing } of readConceptPages().concepts.filter(({ isKey }) => isKey)) {
    await expect(pageTitle(page)).toHaveText(name);
    await expect(pageTitle(page)).toBeFocused();
    if (isPinned(id)) {
      await expect(page.getByRole('img', { name: drawing!.meaning })).toBeInViewport({ ratio: 1 });
      await expectQuestionInView(page);
    }
    await page.keyboard.press('ArrowRight');
  }
});

test('a button or a swipe changes the card, which keeps its link back to the check', async ({ page }) => {
  await open(page, 'check/5.1/');
  await page.getByRole('link', { name: /^Latency/ }).tap();
  await page.getByRole('button', { name: 'Next: Partial Failure' }).tap();
  await expect(pageTitle(page)).toHaveText('Partial Failure');
  await swipe(page, -60, 150);
  await swipe(page, 100);
  await expect(pageTitle(page)).toHaveText('Latency');
  await page.getByRole('button', { name: 'Back to the check' }).tap();
  await expect(pageTitle(page)).toHaveText('Check 5.1');
});

test('a section, a review and a cram that the page opens all lead back to the card', async ({ page }) => {
  await open(page, 'concepts/latency/');
  await mainButton(page).tap();
  await page.getByRole('button', { name: 'Skip section' }).tap();
  await expect(page.getByRole('button', { name: 'Undo and read it' })).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('heading', { level: 1, name: 'Latency' })).toBeFocused();
  await page.getByRole('button', { name: 'Back to the concept' }).click();
  await cardsRow(page).click();
  const reviewLink = page.getByRole('link', { name: /^Review \d+ cards/ });
  const cardCount = Number(/\d+/.exec(await reviewLink.innerText())?.[0]);
  await reviewLink.click();
  for (let i = 0; i < cardCount; i++) await gradeCard(page, 'Good');
  await expect(page.getByText('Done with these cards')).toBeVisible();
  await mainButton(page).click();
  await cardsRow(page).click();
  await page.getByRole('link', { name: `Cram ${cardCount} cards` }).click();
  await page.getByRole('link', { name: 'The concept' }).click();
  await expect(pageTitle(page)).toHaveText('Latency');
});

test('each question is in view at the end of its section, and links to its row in the list of questions', async ({
  page,
}) => {
  for (const { id, text } of readConceptPages().questions.filter(({ section }) => section)) {
    await open(page, `questions/#${id}`);
    await page
      .locator('details', { hasText: text })
      .getByRole('link', { name: /^Read “/ })
      .click();
    await page.getByRole('button', { name: 'Skip section' }).click();
    await expectQuestionInView(page);
    await questionLink(page).click();
    await expect(page.getByRole('heading', { name: text })).toBeFocused();
    await expect(page.locator('details[open]')).toHaveCount(1);
  }
});
