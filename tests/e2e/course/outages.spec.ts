/** A reader plays the on-call engineer in a real outage, from the alert to the closing card. */
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { clickButton } from '#tools/screenshots/scene.ts';
import { sceneTime } from '#tools/screenshots/studied-weeks.ts';
import { expect, open, waitForAppStart, test } from '../support/app-test.ts';
import { expectAnnounced, expectFocusOn } from '#tests/e2e/support/announcements.ts';
import { currentReviewCard, waitForReadingTime } from '../support/learner.ts';

test.use({ reducedMotion: 'reduce' });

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
  await page.getByRole('link', { name: /^See the section:/ }).click();
  await expect(page).toHaveURL(/when-retries-make-it-worse/);
  await page.goBack();
  await clickButton(page, 'Back');
  await expect(page.getByText(/back in your reviews/)).toBeVisible();

  await page.context().clock.setFixedTime(sceneTime.at + 2 * DAY_MS);
  await open(page, 'review/');
  await expect(currentReviewCard(page)).toContainText('no alerts fire');
  await clickButton(page, 'Show answer');
  await page.getByRole('link', { name: 'See the section' }).click();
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
