/** The second half of a double tap lands on whatever the first half has put under the finger. */
import type { Locator, Page } from '@playwright/test';
import { keepRealTapTimes } from '#tests/support/tap-timing.ts';
import { listAskOptions } from '#tests/support/step-options.ts';
import { expect, open, test } from '../support/app-test.ts';
import { enterResponse } from '../support/check-taker.ts';
import { readCheckBank } from '../support/course.ts';
import { expectFocusOn } from '#tests/e2e/support/announcements.ts';
import { currentReviewCard, waitForReadingTime, showAnswer } from '../support/learner.ts';
import { startSingleItemCheck } from '../support/one-question.ts';
import { hasThreeOptions, openStep } from '../support/open-step.ts';
import { buttonNamed } from '../support/own-cards.ts';

test.use({ serviceWorkers: 'block', viewport: { width: 360, height: 740 } });
test.beforeEach(({ page }) => keepRealTapTimes(page));

const bank = readCheckBank('5.1');
const choice = bank.items.find((item) => item.kind === 'single' && !('run' in item))!;

/** Taps twice on one spot. The touches say that they are 250 ms apart, however long `between` takes. */
async function doubleTap(control: Locator, between: () => Promise<void>): Promise<void> {
  const page = control.page();
  await control.scrollIntoViewIfNeeded();
  const box = (await control.boundingBox())!;
  const tap = () => page.touchscreen.tap(box.x + box.width / 2, box.y + box.height / 2);
  await page.evaluate(() => {
    let firstMs: number | undefined;
    let touches = 0;
    const date = (event: Event) => {
      firstMs ??= event.timeStamp;
      if (touches++ === 1) Object.defineProperty(event, 'timeStamp', { value: firstMs + 250 });
    };
    addEventListener('pointerdown', date, true);
  });
  await tap();
  await between();
  await tap();
}

const expectVerdict = (page: Page) => () => expectFocusOn(page, /^Not quite\./);

test('a double tap on how sure one is keeps the verdict of a check, and a later tap goes on', async ({ page }) => {
  await startSingleItemCheck(page, bank, choice);
  await enterResponse(page, choice, false);
  await doubleTap(buttonNamed(page, 'Think so'), expectVerdict(page));
  await expectVerdict(page)();
  await waitForReadingTime(page);
  await buttonNamed(page, 'See results').tap();
  await expect(page.getByRole('heading', { name: 'Not passed yet: 0 of 1' })).toBeVisible();
});

test('a double click with a mouse keeps the verdict too', async ({ page }) => {
  await startSingleItemCheck(page, bank, choice);
  await enterResponse(page, choice, false);
  await buttonNamed(page, 'Think so').dblclick();
  await expectVerdict(page)();
  await expect(buttonNamed(page, 'See results')).toBeVisible();
});

test('a double tap on Answer keeps the verdict of a question outside a check', async ({ page }) => {
  await startSingleItemCheck(page, bank, choice);
  await enterResponse(page, choice, false);
  await buttonNamed(page, 'Think so').click();
  await buttonNamed(page, 'See results').click();
  await page.getByRole('link', { name: 'Retry this one' }).click();
  await expect(buttonNamed(page, 'Submit')).toBeVisible();
  await enterResponse(page, choice, false);
  await doubleTap(buttonNamed(page, 'Submit'), expectVerdict(page));
  await expectVerdict(page)();
  await expect(buttonNamed(page, 'Next')).toBeVisible();
});

test('a double tap on the right option of a step keeps its verdict, although the others fold away', async ({
  page,
}) => {
  await openStep(page, (step) => hasThreeOptions(step) && listAskOptions(step.ask!)[2]?.isRight === true);
  const isRight = () => expectFocusOn(page, /^Correct\./);
  await doubleTap(page.locator('[data-option] > button').last(), isRight);
  await isRight();
  await expect(page.locator('[data-step] details')).toHaveJSProperty('open', false);
});

test('a double tap on a grade does not give away the next card’s answer', async ({ page }) => {
  await open(page, 'cards/cram/?module=5.1');
  await showAnswer(page);
  const question = currentReviewCard(page).locator('p:not(.kicker)').first();
  const first = await question.textContent();
  await doubleTap(buttonNamed(page, 'Got it'), () => expect(buttonNamed(page, 'Show answer')).toBeVisible());
  await expect(question).not.toHaveText(first ?? '');
  await expect(buttonNamed(page, 'Show answer')).toBeVisible();
});

test('a button that stays as it is can be tapped twice in a row', async ({ page }) => {
  await open(page, 'you/settings/');
  // These come later and move the fold down, away from the spot that is tapped.
  await expect(page.getByLabel('New cards per day')).toBeEnabled();
  await expect(page.getByText('This device isn’t ready for offline use')).toBeVisible();
  await expect(page.getByText('Saved answers and changes')).toBeAttached();
  const fold = page.locator('summary', { hasText: 'Report a mistake' });
  const field = page.getByLabel('What’s wrong?');
  await page.evaluate(() =>
    document.querySelectorAll('details:has(details)').forEach((each) => each.setAttribute('open', '')),
  );
  await fold.focus();
  await doubleTap(fold, () => expect(field).toBeVisible());
  await expect(field).toBeHidden();
});
