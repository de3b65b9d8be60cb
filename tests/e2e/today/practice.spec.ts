/** Today's practice. The learner has read the lesson on latency, but hasn't taken its quiz or solved its puzzle. */
import type { Page } from '@playwright/test';
import { waitForRememberedDays } from '#tests/support/browser.ts';
import { expect, open, test } from '../support/app-test.ts';
import { holdRequests } from '../support/hold-requests.ts';
import { answerQuiz, planOpenQuiz } from '../support/quiz-taker.ts';
import { seedStudiedWeeks } from '../support/studied-weeks.ts';

test.use({ viewport: { width: 360, height: 640 } });

const practiceRow = (page: Page) =>
  page
    .getByRole('list', { name: 'Your day' })
    .getByRole('listitem')
    .filter({ hasText: /Practi[sc]e/ });
const notTodayButton = (page: Page) => practiceRow(page).getByRole('button', { name: 'Not today' });

async function openToday(page: Page): Promise<void> {
  await open(page, '');
  await page.locator('[data-visitor=returning]').waitFor();
}

test('three tasks and the main button fit a small phone, and the practice row leads through its quiz', async ({
  page,
  site,
}) => {
  await seedStudiedWeeks(page, site.url);
  await openToday(page);
  await expect(page.getByRole('list', { name: 'Your day' }).getByRole('listitem')).toHaveCount(3);
  await expect(page.locator('main [data-primary]')).toBeInViewport({ ratio: 1 });
  await practiceRow(page).getByRole('link').click();
  await expect(page).toHaveURL(/\/quiz\/latency\//);
  await answerQuiz(page, await planOpenQuiz(page, 2));
  await expect(page.locator('main [data-primary]')).toHaveAttribute('href', /\/review\//);
  await open(page, '');
  await expect(practiceRow(page).getByRole('link')).toHaveAttribute('href', /\/puzzles\//);
  await expect(practiceRow(page)).toContainText('pass a quiz');
  await expect(page.locator('main [data-primary]')).toBeInViewport({ ratio: 1 });
  await notTodayButton(page).tap();
  await expect(practiceRow(page)).toContainText('3 of 5');
  await expect(page.locator('main a[href*="/quiz/"]')).toHaveCount(0);
});

test('Not today works if it’s tapped before the app has started', async ({ page, site }) => {
  await seedStudiedWeeks(page, site.url);
  await openToday(page);
  await waitForRememberedDays(page);
  await page.goto('about:blank');
  const startApp = await holdRequests(page, /\/assets\//);
  await page.goto('', { waitUntil: 'domcontentloaded' });
  await notTodayButton(page).tap();
  startApp();
  await expect(practiceRow(page).getByRole('link')).toContainText('Not today');
});
