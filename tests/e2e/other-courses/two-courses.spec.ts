/** Two courses take turns at one URL, as they do when an author runs `npm start` with different values of `COURSE`. */
import { restoreBackup } from '#tests/support/browser.ts';
import { expect } from '#tests/e2e/support/app-test.ts';
import { moonVersion, thisVersion } from '#tests/e2e/support/builds.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';
import { readSection } from '#tests/e2e/support/learner.ts';
import { expectImage, openOwnCard, writeCardWithImage } from '#tests/e2e/support/own-cards.ts';
import { getStudiedBackup, studiedMorning } from '#tests/e2e/support/studied-weeks.ts';
import { MOON_SECTION_PATH, switchTo, test, deleteEverything } from '#tests/e2e/support/switch-course.ts';

test.beforeEach(({ context }) => context.clock.setFixedTime(studiedMorning));

test('a second course starts empty, and deleting everything there leaves the first course whole', async ({
  page,
  host,
}) => {
  await restoreBackup(page, host.url, await getStudiedBackup());
  await page.getByRole('radio', { name: 'Dark' }).check();
  await writeCardWithImage(page, 'Which term?', 'This one:', 1);
  const { events } = await dumpDatabase(page);

  await switchTo(page, host, moonVersion);
  await expect(page.locator('[data-visitor=first]')).toBeVisible();
  await expect(page.locator('html')).not.toHaveAttribute('data-theme', 'dark');
  await readSection(page, MOON_SECTION_PATH);
  await deleteEverything(page);

  await switchTo(page, host, thisVersion);
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  expect((await dumpDatabase(page)).events).toEqual(events);
  await expectImage(await openOwnCard(page, 'Which term?'), 1);
});
