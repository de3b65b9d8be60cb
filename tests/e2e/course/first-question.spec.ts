/** The question shown on a learner's first visit behaves like a lesson step. */
import { markupToPlainText } from '#content/text/markup.ts';
import { expect, open, test } from '../support/app-test.ts';
import { readTrackFront } from '../support/course.ts';
import { firstQuestionOption } from '../support/first-question.ts';
import { expectFocusOn } from '#tests/e2e/support/announcements.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';

test.use({ viewport: { width: 360, height: 740 }, serviceWorkers: 'block' });

test('each wrong answer shows its diagram next to its explanation, and only the first attempt is logged', async ({
  page,
}) => {
  const { options } = readTrackFront().track.hook!;
  const requestedUrls: string[] = [];
  page.on('request', (request) => requestedUrls.push(request.url()));
  await open(page, '');
  for (const [index, { isRight, why, drawing }] of options.entries()) {
    if (isRight) continue;
    await page.locator('[data-option] > button').nth(index).click();
    await expectFocusOn(page, markupToPlainText(why));
    await expect(page.locator('[data-verdict]')).toBeInViewport({ ratio: 1 });
    await expect(page.getByRole('img', { name: drawing!.meaning })).toBeInViewport({ ratio: 1 });
    await expect(page.getByRole('button', { name: 'Show answer' })).toBeInViewport({ ratio: 1 });
    await expect(page.locator('[data-right=true], figure')).toHaveCount(0);
  }
  expect(requestedUrls.filter((url) => /assets\/(lesson|pictures)/.test(url))).toEqual([]);
  await firstQuestionOption(page, true).click();
  await expectFocusOn(page, `Correct. ${markupToPlainText(options.find(({ isRight }) => isRight)!.why)}`);
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible();
  await expect(page.locator('[data-verdict]')).toBeInViewport();
  await expect
    .poll(async () => (await dumpDatabase(page)).events)
    .toMatchObject([{ prompt: 'hook', choice: options.find(({ isRight }) => !isRight)?.id, isRight: false }]);
});
