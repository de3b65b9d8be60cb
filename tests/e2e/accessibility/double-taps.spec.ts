/** The second tap of a double tap lands on whatever the first tap moved under the finger, and mustn't activate it. */
import type { Step } from '#content/lessons/step.ts';
import { keepRealTapTimes } from '#tests/support/tap-timing.ts';
import { listAskOptions } from '#tests/support/step-options.ts';
import { expect, test } from '../support/app-test.ts';
import { enterResponse } from '../support/check-taker.ts';
import { readCheckBank } from '../support/course.ts';
import { doubleTap } from '../support/double-tap.ts';
import { expectFocusOn } from '#tests/e2e/support/announcements.ts';
import { holdRequests } from '../support/hold-requests.ts';
import { waitForReadingTime } from '../support/learner.ts';
import { startSingleItemCheck } from '../support/one-question.ts';
import { findStep, hasThreeOptions, openStep } from '../support/open-step.ts';
import { buttonNamed } from '../support/own-cards.ts';

test.use({ serviceWorkers: 'block', viewport: { width: 360, height: 740 } });
test.beforeEach(({ page }) => keepRealTapTimes(page));

const bank = readCheckBank('5.1');
const choiceItem = bank.items.find((item) => item.kind === 'single' && !('run' in item))!;

test('in a check, a double tap on a confidence button doesn’t skip the verdict, and a later tap continues', async ({
  page,
}) => {
  await startSingleItemCheck(page, bank, choiceItem);
  await enterResponse(page, choiceItem, false);
  const expectWrongVerdict = () => expectFocusOn(page, /^Not quite\./);
  await doubleTap(buttonNamed(page, 'Think so'), expectWrongVerdict);
  await expectWrongVerdict();
  await waitForReadingTime(page);
  await buttonNamed(page, 'See results').tap();
  await expect(page.getByRole('heading', { name: 'Not passed yet: 0 of 1' })).toBeVisible();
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
