/** The second tap of a double tap lands on whatever the first tap moved under the finger, and mustn't activate it. */
import type { Page } from '@playwright/test';
import type { Step } from '#content/lessons/step.ts';
import { keepRealTapTimes } from '#tests/support/tap-timing.ts';
import { listAskOptions } from '#tests/support/step-options.ts';
import { expect, open, test } from '../support/app-test.ts';
import { enterResponse } from '../support/check-taker.ts';
import { readCheckBank } from '../support/course.ts';
import { doubleTap } from '../support/double-tap.ts';
import { expectFocusOn } from '#tests/e2e/support/announcements.ts';
import { holdRequests } from '../support/hold-requests.ts';
import { currentReviewCard, waitForReadingTime, showAnswer } from '../support/learner.ts';
import { startSingleItemCheck } from '../support/one-question.ts';
import { findStep, hasThreeOptions, openStep } from '../support/open-step.ts';
import { buttonNamed } from '../support/own-cards.ts';

test.use({ serviceWorkers: 'block', viewport: { width: 360, height: 740 } });
test.beforeEach(({ page }) => keepRealTapTimes(page));

const bank = readCheckBank('5.1');
const choiceItem = bank.items.find((item) => item.kind === 'single' && !('run' in item))!;

/** Returns a callback that asserts that the verdict on a wrong answer has the focus. */
const createVerdictAssertion = (page: Page) => () => expectFocusOn(page, /^Not quite\./);

test('in a check, a double tap on a confidence button doesn’t skip the verdict, and a later tap continues', async ({
  page,
}) => {
  await startSingleItemCheck(page, bank, choiceItem);
  await enterResponse(page, choiceItem, false);
  await doubleTap(buttonNamed(page, 'Think so'), createVerdictAssertion(page));
  await createVerdictAssertion(page)();
  await waitForReadingTime(page);
  await buttonNamed(page, 'See results').tap();
  await expect(page.getByRole('heading', { name: 'Not passed yet: 0 of 1' })).toBeVisible();
});

test('a double click with a mouse doesn’t skip the verdict either', async ({ page }) => {
  await startSingleItemCheck(page, bank, choiceItem);
  await enterResponse(page, choiceItem, false);
  await buttonNamed(page, 'Think so').dblclick();
  await createVerdictAssertion(page)();
  await expect(buttonNamed(page, 'See results')).toBeVisible();
});

test('outside a check, a double tap on Submit doesn’t skip the verdict', async ({ page }) => {
  await startSingleItemCheck(page, bank, choiceItem);
  await enterResponse(page, choiceItem, false);
  await buttonNamed(page, 'Think so').click();
  await buttonNamed(page, 'See results').click();
  await page.getByRole('link', { name: 'Retry this one' }).click();
  await expect(buttonNamed(page, 'Submit')).toBeVisible();
  await enterResponse(page, choiceItem, false);
  await doubleTap(buttonNamed(page, 'Submit'), createVerdictAssertion(page));
  await createVerdictAssertion(page)();
  await expect(buttonNamed(page, 'Next')).toBeVisible();
});

test('a double tap on a step’s correct option doesn’t skip the verdict, even before the rest of the app has downloaded', async ({
  page,
}) => {
  // The other options collapse after a correct answer, so the second tap lands on their disclosure.
  const isMatch = (step: Step, index: number) =>
    index === 0 && hasThreeOptions(step) && listAskOptions(step.ask!)[2]?.isRight === true;
  const html = await (await page.request.get(findStep(isMatch).path)).text();
  await holdRequests(page, ({ pathname }) => pathname.endsWith('.js') && !html.includes(pathname));
  await openStep(page, isMatch);
  const expectCorrectVerdict = () => expectFocusOn(page, /^Correct\./);
  await doubleTap(page.locator('[data-option] > button').last(), expectCorrectVerdict);
  await expectCorrectVerdict();
  await expect(page.locator('[data-step] details')).toHaveJSProperty('open', false);
});

test('a double tap on a grade does not give away the next card’s answer', async ({ page }) => {
  await open(page, 'cards/cram/?module=5.1');
  await showAnswer(page);
  const question = currentReviewCard(page).locator('p:not(.kicker)').first();
  const firstQuestionText = await question.textContent();
  await doubleTap(buttonNamed(page, 'Got it'), () => expect(buttonNamed(page, 'Show answer')).toBeVisible());
  await expect(question).not.toHaveText(firstQuestionText ?? '');
  await expect(buttonNamed(page, 'Show answer')).toBeVisible();
});

test('a control that doesn’t change after a tap can be tapped twice in a row', async ({ page }) => {
  await open(page, 'you/settings/');
  // Wait for these first: they load late and would push the disclosure away from the spot being tapped.
  await expect(page.getByLabel('New cards per day')).toBeEnabled();
  await expect(page.getByText('This device isn’t ready for offline use')).toBeVisible();
  await expect(page.getByText('Saved answers and changes')).toBeAttached();
  const disclosure = page.locator('summary', { hasText: 'Report a mistake' });
  const field = page.getByLabel('What’s wrong?');
  await page.evaluate(() =>
    document.querySelectorAll('details:has(details)').forEach((details) => details.setAttribute('open', '')),
  );
  await disclosure.focus();
  await doubleTap(disclosure, () => expect(field).toBeVisible());
  await expect(field).toBeHidden();
});
