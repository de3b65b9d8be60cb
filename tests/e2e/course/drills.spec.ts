import { gradeCardsUntil, studyDrilledCards } from '#tools/screenshots/practice-scenes.ts';
import { readSceneCourse, simulateSceneStudy } from '#tools/screenshots/studied-weeks.ts';
import { restoreBackup } from '#tests/support/browser.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';
import { expect, open, test } from '#tests/e2e/support/app-test.ts';
import { findAxeViolations } from '#tests/e2e/support/axe.ts';
import { readRemainingItems } from '#tests/e2e/support/check-taker.ts';
import { fixCheckSeed } from '#tests/e2e/support/fixed-seed.ts';
import { reviewCounter, currentReviewCard, openReview } from '#tests/e2e/support/learner.ts';
import { studiedMorning } from '#tests/e2e/support/studied-weeks.ts';

test.use({ serviceWorkers: 'block' });

test('if the drills can’t be loaded, their page says so and a check asks ten authored questions', async ({ page }) => {
  await page.route('**/build-drill-*.js', (route) =>
    route.fulfill({ contentType: 'text/javascript', body: 'cut off' }),
  );
  await open(page, 'practise/drills/compare-vectors/');
  await expect(page.locator('main').getByText('Some questions haven’t been downloaded yet')).toBeVisible();
  await open(page, 'check/5.1/');
  await page.getByRole('button', { name: 'Start' }).click();
  await expect
    .poll(async () => (await readRemainingItems(page, '5.1')).filter(({ id }) => !id.includes('/')))
    .toHaveLength(10);
});

test('a drill in a review can be answered and undone with the keyboard', async ({ page, site }) => {
  await page.context().clock.setFixedTime(studiedMorning);
  await fixCheckSeed(page.context());
  await restoreBackup(
    page,
    site.url,
    (await simulateSceneStudy(await readSceneCourse(repositoryRoot), studyDrilledCards)).backup,
  );
  await openReview(page);
  await gradeCardsUntil(page, 'in place of a card you know');
  await expect(page.locator('main h1')).toBeFocused();
  expect(await findAxeViolations(page, {})).toEqual([]);
  const counterBefore = (await reviewCounter(page).textContent()) ?? '';
  const submitButton = page.getByRole('button', { name: 'Submit', exact: true });
  for (const key of '123') if (await submitButton.isDisabled()) await page.keyboard.press(key);
  // The button also stays disabled until the card's next review dates have been loaded.
  await expect(submitButton).toBeEnabled();
  await page.keyboard.press('Space');
  await expect(page.getByText(/^That counts as/)).toBeVisible();
  await expect(page.getByRole('button', { name: 'Undo' })).toBeEnabled();
  await expect(reviewCounter(page)).toHaveText(counterBefore);
  expect(await findAxeViolations(page, {})).toEqual([]);
  await page.keyboard.press('u');
  await expect(currentReviewCard(page).locator('p:focus')).toBeVisible();
  await expect(reviewCounter(page)).toHaveText(counterBefore);
});
