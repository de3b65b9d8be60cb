/** Two courses take turns at one URL, after the last release has stored their progress there. */
import { restoreBackup } from '#tests/support/browser.ts';
import { isLastReleaseMissing } from '#tests/support/other-commits.ts';
import { expect, open } from '#tests/e2e/support/app-test.ts';
import { lastRelease, lastReleaseOfMoon, moonVersion, thisVersion } from '#tests/e2e/support/builds.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';
import { readSection } from '#tests/e2e/support/learner.ts';
import { expectImage, openOwnCard, writeCardWithImage } from '#tests/e2e/support/own-cards.ts';
import { getStudiedBackup, studiedMorning } from '#tests/e2e/support/studied-weeks.ts';
import { MOON_SECTION_PATH, switchTo, test, deleteEverything } from '#tests/e2e/support/switch-course.ts';

test.beforeEach(({ context }) => context.clock.setFixedTime(studiedMorning));

test.describe('after an update from the last release,', () => {
  test.skip(isLastReleaseMissing(), 'The history does not have the release.');

  test('the example course keeps its progress, even if another course is opened first', async ({ page, host }) => {
    await host.replace(lastReleaseOfMoon);
    await readSection(page, MOON_SECTION_PATH);
    await writeCardWithImage(page, 'Which phase?', 'This one:', 1);
    const { events } = await dumpDatabase(page);

    await switchTo(page, host, thisVersion);
    await expect(page.locator('[data-visitor=first]')).toBeVisible();
    await switchTo(page, host, moonVersion);
    await expect(page.locator('[data-visitor=returning]')).toBeVisible();
    expect((await dumpDatabase(page)).events).toEqual(events);
    await expectImage(await openOwnCard(page, 'Which phase?'), 1);
  });

  test('two courses that shared a log both keep it', async ({ page, host }) => {
    await host.replace(lastRelease);
    await restoreBackup(page, host.url, await getStudiedBackup());
    await writeCardWithImage(page, 'Which term?', 'This one:', 1);
    await switchTo(page, host, lastReleaseOfMoon);
    await readSection(page, MOON_SECTION_PATH);
    await open(page, '');
    const { events } = await dumpDatabase(page);

    await switchTo(page, host, moonVersion);
    await expect(page.locator('[data-visitor=returning]')).toBeVisible();
    expect((await dumpDatabase(page)).events).toEqual(events);
    await deleteEverything(page);
    await switchTo(page, host, thisVersion);
    await expect(page.locator('[data-visitor=returning]')).toBeVisible();
    expect((await dumpDatabase(page, 'quorum@distributed-systems')).events).toEqual(events);
    await expectImage(await openOwnCard(page, 'Which term?'), 1);
  });
});
