/** The same learner has the app open in two tabs. */
import { expect, waitForInstall, open, test } from '../support/app-test.ts';
import {
  reviewCounter,
  gradeCard,
  currentReviewCard,
  openReview,
  stepIndicator,
  waitForSection,
  advanceStep,
} from '../support/learner.ts';
import { seedStudiedWeeks } from '../support/studied-weeks.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';

test('grading a card in one tab immediately updates the count in the other tab', async ({ page, context, site }) => {
  await seedStudiedWeeks(page, site.url);
  const todayTab = await context.newPage();
  await open(todayTab, '');
  const reviewLink = todayTab.getByRole('link', { name: /^Review \d+ cards/ });
  const dueCount = Number(/\d+/.exec((await reviewLink.textContent()) ?? '')?.[0]);
  expect(dueCount).toBeGreaterThan(2);
  await openReview(page);
  await gradeCard(page, 'Good');
  await expect(reviewLink).toHaveText(new RegExp(`\\b${dueCount - 1} card`));
  // The U key undoes the grade.
  await page.keyboard.press('u');
  await expect(reviewCounter(page)).toHaveText(/^1 of /);
  await expect(reviewLink).toHaveText(new RegExp(`\\b${dueCount} cards`));
});

test('the learner can grade cards in both tabs, and no answer is lost', async ({ page, context, site }) => {
  await seedStudiedWeeks(page, site.url);
  const otherTab = await context.newPage();
  await openReview(page);
  await openReview(otherTab);
  const initialEventCount = (await dumpDatabase(page)).events.length;
  for (let round = 0; round < 3; round++) await Promise.all([gradeCard(page, 'Good'), gradeCard(otherTab, 'Hard')]);
  const { events, head } = await dumpDatabase(page);
  expect(events).toHaveLength(initialEventCount + 6);
  expect(head.events).toBe(initialEventCount + 6);
  expect(new Set(events.map(({ device, seq }) => `${device} ${seq}`)).size).toBe(events.length);
});

test('a setting changed in one tab also applies in the other', async ({ page, context }) => {
  await open(page, 'you/settings/');
  const otherTab = await context.newPage();
  await open(otherTab, '');
  await page.getByRole('radio', { name: 'Dark' }).check();
  await expect(otherTab.locator('html')).toHaveAttribute('data-theme', 'dark');
});

test('deleting everything in one tab also clears the other tab, which keeps working', async ({
  page,
  context,
  site,
}) => {
  await seedStudiedWeeks(page, site.url);
  await open(page, '');
  await waitForInstall(page);
  const otherTab = await context.newPage();
  await open(otherTab, 'learn/5.1/no-clock-to-agree-on/');
  await waitForSection(otherTab);
  await expect(stepIndicator(otherTab)).not.toHaveAccessibleName(/^Step 1 of /);
  await open(page, 'you/settings/');
  await page.getByRole('button', { name: 'Delete everything…' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete everything' }).click();
  await expect(page.getByText('Everything has been deleted from this device.').first()).toBeVisible();
  expect((await dumpDatabase(page)).events).toHaveLength(0);
  await advanceStep(otherTab);
  await expect.poll(async () => (await dumpDatabase(page)).events.length).toBe(1);
  await open(otherTab, 'review/');
  await expect(currentReviewCard(otherTab)).toBeHidden();
  await expect(otherTab.getByText('Nothing is due')).toBeVisible();
});
