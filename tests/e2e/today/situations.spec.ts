/** Tests Today for a learner who has finished the course and reviews once a week. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { sceneTime } from '#tools/screenshots/studied-weeks.ts';
import { expect, open, test } from '../support/app-test.ts';
import { currentReviewCard } from '../support/learner.ts';
import { chooseWeeklyReview, restoreFinishedCourse } from '../support/studied-weeks.ts';

test.use({ viewport: { width: 360, height: 740 }, serviceWorkers: 'block' });

const openTab = (page: Page, name: string) => page.getByRole('link', { name, exact: true }).tap();

test('a learner who has finished sees the cost of a weekly review, chooses it, and isn’t prompted until the review day', async ({
  page,
  site,
}) => {
  await restoreFinishedCourse(page, site.url);
  await chooseWeeklyReview(page, 'On Mondays');
  await expect(page.getByText(/You’ll forget more than with daily reviews/)).toBeVisible();
  await page.locator('summary', { hasText: 'reminder' }).tap();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Create calendar file' }).tap(),
  ]);
  expect(readFileSync(await download.path(), 'utf8')).toMatch(/DTSTART:20260323T190000\r\n.*\r\nRRULE:FREQ=WEEKLY/);
  await expect(page.getByLabel('On Mondays at')).toBeVisible();

  await page.context().clock.setFixedTime(sceneTime.at + 3 * DAY_MS);
  await open(page, '');
  await expect(page.getByText('Your next review is on Monday 23 March')).toBeVisible();
  await expect(page.getByRole('link', { name: 'This week’s real outage' })).toBeVisible();
  await page.getByRole('link', { name: /^Review \d+ cards? now/ }).tap();
  await expect(currentReviewCard(page)).toBeVisible();

  await page.context().clock.setFixedTime(sceneTime.at + 5 * DAY_MS);
  await open(page, '');
  await expect(page.getByRole('link', { name: /^Review \d+ cards$/ })).toBeVisible();
  await expect(page.getByRole('list', { name: 'If you have time' })).toContainText('real outage');
  await openTab(page, 'Progress');
  await expect(page.getByRole('link', { name: /^Course record/ })).toContainText('finished');
});
