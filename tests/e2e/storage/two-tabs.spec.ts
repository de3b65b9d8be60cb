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

test('a grade in one tab moves the counter in the other tab at once', async ({ page, context, site }) => {
  await seedStudiedWeeks(page, site.url);
  const today = await context.newPage();
  await open(today, '');
  const offered = today.getByRole('link', { name: /^Review \d+ cards/ });
  const before = Number(/\d+/.exec((await offered.textContent()) ?? '')?.[0]);
  expect(before).toBeGreaterThan(2);
  await openReview(page);
  await gradeCard(page, 'Good');
  await expect(offered).toHaveText(new RegExp(`\\b${before - 1} card`));
  await page.keyboard.press('u');
  await expect(reviewCounter(page)).toHaveText(/^1 of /);
  await expect(offered).toHaveText(new RegExp(`\\b${before} cards`));
});

test('the learner can grade cards in both tabs, and no answer is lost', async ({ page, context, site }) => {
  await seedStudiedWeeks(page, site.url);
  const other = await context.newPage();
  await openReview(page);
  await openReview(other);
  const before = (await dumpDatabase(page)).events.length;
  for (let round = 0; round < 3; round++) await Promise.all([gradeCard(page, 'Good'), gradeCard(other, 'Hard')]);
  const { events, head } = await dumpDatabase(page);
  expect(events).toHaveLength(before + 6);
  expect(head.events).toBe(before + 6);
  expect(new Set(events.map(({ device, seq }) => `${device} ${seq}`)).size).toBe(events.length);
});

test('a setting that is changed in one tab also applies in the other', async ({ page, context }) => {
  await open(page, 'you/settings/');
  const other = await context.newPage();
  await open(other, '');
  await page.getByRole('radio', { name: 'Dark' }).check();
  await expect(other.locator('html')).toHaveAttribute('data-theme', 'dark');
});

test('when everything is deleted in one tab, it also disappears from the other, which keeps working', async ({
  page,
  context,
  site,
}) => {
  await seedStudiedWeeks(page, site.url);
  await open(page, '');
  await waitForInstall(page);
  const other = await context.newPage();
  await open(other, 'learn/5.1/no-clock-to-agree-on/');
  await waitForSection(other);
  await expect(stepIndicator(other)).not.toHaveAccessibleName(/^Step 1 of /);
  await open(page, 'you/settings/');
  await page.getByRole('button', { name: 'Delete everything…' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete everything' }).click();
  await expect(page.getByText('Everything has been deleted from this device.').first()).toBeVisible();
  expect((await dumpDatabase(page)).events).toHaveLength(0);
  await advanceStep(other);
  await expect.poll(async () => (await dumpDatabase(page)).events.length).toBe(1);
  await open(other, 'review/');
  await expect(currentReviewCard(other)).toBeHidden();
  await expect(other.getByText('Nothing is due')).toBeVisible();
});
