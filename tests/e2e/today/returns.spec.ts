/** Checks that what the screens say about upcoming reviews matches what those reviews contain. */
import type { Page } from '@playwright/test';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { sceneTime } from '#tools/screenshots/studied-weeks.ts';
import { expect, open, test } from '../support/app-test.ts';
import { answerItem, canBeMissed, readCurrentItem } from '../support/check-taker.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { readStoredRows } from '#tests/e2e/support/database.ts';
import { chooseWeeklyReview, restoreFinishedCourse } from '../support/studied-weeks.ts';

test.use({ viewport: { width: 360, height: 740 }, serviceWorkers: 'block' });

/** Returns the number of cards that the Progress tab forecasts for `day`. */
async function readForecastCount(page: Page, day: string): Promise<string> {
  await open(page, 'you/record/');
  const forecast = page.getByText(`Your next review is on ${day}`);
  return /(\d+) cards?/.exec(await forecast.innerText())?.[1] ?? '';
}

test('with a weekly review, a missed question, the card list, Progress and Settings all show the same review day', async ({
  page,
  context,
  site,
}) => {
  await restoreFinishedCourse(page, site.url);
  await chooseWeeklyReview(page, 'On Mondays');
  await open(page, 'check/5.1/');
  await buttonNamed(page, 'New attempt').tap();
  await expect.poll(async () => (await readStoredRows(page, 'check')).some(({ result }) => result === null)).toBe(true);
  let item = await readCurrentItem(page, '5.1');
  while (!canBeMissed(item)) {
    await answerItem(page, item, true, 'Sure');
    await buttonNamed(page, 'Next').tap();
    const { id } = item;
    await expect.poll(async () => (await readCurrentItem(page, '5.1')).id).not.toBe(id);
    item = await readCurrentItem(page, '5.1');
  }
  await answerItem(page, item, false, 'Think so');
  await expect(page.getByText(/It comes back in 5 days\./)).toBeVisible();
  await open(page, `cards/?card=${item.card}`);
  await expect(page.getByRole('dialog')).toContainText('due in 5 days');

  const forecastCount = await readForecastCount(page, 'Monday 23 March');
  await open(page, 'you/settings/#weekly');
  await expect(page.getByText(`Your next review is on Monday 23 March, with ${forecastCount} cards`)).toBeVisible();
  await context.clock.setFixedTime(sceneTime.at + 5 * DAY_MS);
  await open(page, '');
  await expect(page.getByRole('link', { name: new RegExp(`^Review ${forecastCount} cards`) })).toBeVisible();
});
