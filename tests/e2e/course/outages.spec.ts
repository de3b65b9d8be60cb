/**
 * A reader plays the on-call engineer in a real outage, from the alert to the closing card. After the course, Today
 * offers one outage a week.
 */
import type { Page } from '@playwright/test';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { restoreBackup } from '#tests/support/browser.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';
import { clickButton } from '#tools/screenshots/scene.ts';
import { sceneTime, readSceneCourse, simulateSceneStudy } from '#tools/screenshots/studied-weeks.ts';
import { finishCourse } from '#tools/screenshots/tab-scenes.ts';
import { expect, open, waitForAppStart, test } from '../support/app-test.ts';
import { expectAnnounced, expectFocusOn } from '#tests/e2e/support/announcements.ts';
import { currentReviewCard, waitForReadingTime } from '../support/learner.ts';
import { playOutage } from '../support/outage.ts';

test.use({ reducedMotion: 'reduce' });

const weeklyOutageLink = (page: Page) => page.getByRole('link', { name: /^This week’s real outage/ });

/** Opens Today, `week` weeks after the scene's time, and returns the URL of the outage that it offers. */
async function openTodayInWeek(page: Page, week: number): Promise<string> {
  await page.context().clock.setFixedTime(sceneTime.at + week * 7 * DAY_MS);
  await open(page, '');
  return (await weeklyOutageLink(page).getAttribute('href')) ?? '';
}

test('after the course, Today offers an outage, and doesn’t offer another until the next week', async ({
  page,
  baseURL,
}) => {
  const { backup } = await simulateSceneStudy(await readSceneCourse(repositoryRoot), finishCourse);
  await page.context().clock.setFixedTime(sceneTime.at);
  await restoreBackup(page, baseURL ?? '', backup);
  const firstOutageUrl = await openTodayInWeek(page, 0);
  await weeklyOutageLink(page).click();
  await playOutage(page);
  await expect(page.getByRole('link', { name: /^Review (up to )?\d+ cards/ })).toBeVisible();
  await page.getByRole('link', { name: 'All outages' }).click();
  await expect(page.getByRole('link', { name: /✓ finished/ })).toBeVisible();
  await open(page, 'practise/');
  await expect(page.getByText('1 of 12 finished')).toBeVisible();
  await page.getByRole('link', { name: 'Today', exact: true }).click();
  await expect(page.getByRole('list', { name: 'If you have time' })).toBeVisible();
  await expect(weeklyOutageLink(page)).toHaveCount(0);
  expect(await openTodayInWeek(page, 1)).not.toBe(firstOutageUrl);
});

test('an outage is announced step by step, and its card comes back in the next review', async ({ page }) => {
  await page.context().clock.setFixedTime(sceneTime.at);
  await open(page, 'outages/');
  await page.getByRole('link', { name: /^Zalando, 2019/ }).click();
  await expect(page.getByText('You are on call')).toBeVisible();
  await expect(page.getByText(/out of memory|Total DNS outage/)).toHaveCount(0);
  await page.getByRole('button', { name: 'Look at CoreDNS' }).press('Enter');
  await expectAnnounced(page, /^CoreDNS: All of its pods were killed.*Why do all the calls fail\?/);
  await expect(page.getByRole('button', { name: 'Look at CoreDNS again' })).toBeFocused();
  await expect(page.getByRole('img', { name: /CoreDNS: out of memory/ })).toBeVisible();
  await page.getByRole('button', { name: /cut the cluster off/ }).click();
  await expectFocusOn(page, /Not quite\..*do reach the cluster.*The answer is “Too many lookups/);
  for (const row of await page.locator('[data-option]').all()) await expect(row).toBeInViewport({ ratio: 0.99 });
  await expect(page.locator('[data-diagram]')).toBeInViewport({ ratio: 0.99 });
  await page.getByRole('button', { name: /^Too many lookups/ }).click();
  await expectAnnounced(page, 'This is the answer. CoreDNS dies');
  await clickButton(page, 'Next');
  await expectFocusOn(page, 'What do you do now?');
  await page.getByRole('button', { name: /more memory/ }).click();
  await expectFocusOn(page, 'Correct.');
  await expect(page.getByRole('img', { name: /CoreDNS: responds/ })).toBeVisible();
  for (const text of ['returned a 404', 'ran out of memory', '2,000', 'Retries multiply', 'no alerts fire']) {
    await clickButton(page, 'Next');
    await expectFocusOn(page, text);
  }
  await clickButton(page, 'Show answer');
  // If the answer was revealed on an earlier day, the card is asked again.
  await page.context().clock.setFixedTime(sceneTime.at + DAY_MS);
  await page.reload();
  await waitForAppStart(page);
  await clickButton(page, 'Show answer');
  await expectFocusOn(page, 'One that runs outside the cluster.');
  await waitForReadingTime(page);
  await clickButton(page, 'Missed it');
  await expectFocusOn(page, 'This card will come back in your reviews.');
  await clickButton(page, 'Next');
  await page.getByRole('link', { name: /^See the lesson:/ }).click();
  await expect(page).toHaveURL(/when-retries-make-it-worse/);
  await page.goBack();
  await clickButton(page, 'Back');
  await expect(page.getByText(/back in your reviews/)).toBeVisible();

  await page.context().clock.setFixedTime(sceneTime.at + 2 * DAY_MS);
  await open(page, 'review/');
  await expect(currentReviewCard(page)).toContainText('no alerts fire');
  await clickButton(page, 'Show answer');
  await page.getByRole('link', { name: 'See the lesson' }).click();
  await expect(page.getByText(/^Retries multiply the load/)).toBeInViewport();
});

test('a source’s URL opens the outage’s ending, with the source, its design model and a link that works on a first visit', async ({
  page,
  browser,
}) => {
  await open(page, 'outages/twilio-2013/#source-twilio-2013');
  await expect(page.getByText(/Billing Incident Post-Mortem/)).toBeInViewport();
  await clickButton(page, 'Send this to a colleague');
  const link = (await page.getByRole('dialog').getByText(/^http/).textContent()) ?? '';
  expect(link).toMatch(/\/outages\/twilio-2013\/$/);
  const colleague = await browser.newPage();
  await open(colleague, link);
  await expect(colleague.getByText('You are on call')).toBeVisible();
  await colleague.close();
  await page.keyboard.press('Escape');

  await page.getByText('Try it in a design model').click();
  await page.getByRole('link', { name: 'Open this configuration in the model' }).click();
  await clickButton(page, 'Change settings');
  await expect(page.getByLabel('Persistence')).toHaveValue('none');
  await page.locator('summary', { hasText: 'Real outages' }).click();
  await expect(page.getByRole('link', { name: /^Twilio, 2013/ })).toBeVisible();
});

test('search and the printed page include an outage’s evidence and answers', async ({ page }) => {
  await open(page, 'search/');
  await page.getByRole('searchbox').fill('undeleting files');
  await page.getByRole('link', { name: /Matrix.org, 2025/ }).click();
  await expect(page.getByText('You are on call')).toBeVisible();
  await page.emulateMedia({ media: 'print' });
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  for (const pattern of [
    /the log began to fail/,
    /would stop at the first missing file/,
    /^Two numbers matter for a backup/,
  ]) {
    await expect(page.getByText(pattern)).toBeVisible();
  }
});
