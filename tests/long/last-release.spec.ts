/** A learner has installed a release that teaches in steps, then updates to this version and goes offline. */
import { openPuzzle } from '../e2e/support/puzzle-player.ts';
import type { Page } from '@playwright/test';
import type { EventOf } from '#study/progress/log/event.ts';
import { restoreBackup } from '#tests/support/browser.ts';
import { isGitHistoryMissing } from '#tests/support/other-commits.ts';
import { expect, waitForInstall, open, test } from '../e2e/support/app-test.ts';
import { openArticle } from '../e2e/support/article.ts';
import {
  conceptCardsRelease,
  dayListRelease,
  decksRelease,
  extraStepsRelease,
  importsRelease,
  lastRelease,
  levelsRelease,
  stepsRelease,
  thisVersion,
} from '../e2e/support/builds.ts';
import { readModuleContent } from '../e2e/support/course.ts';
import { giveAnyAnswer, waitForStep, gradeCard, openReview, readSection, advanceStep } from '../e2e/support/learner.ts';
import {
  checkForNewVersion,
  expectRunningBuild,
  serveReplaceable,
  updatePrompt,
  type ReplaceableSite,
} from '../e2e/support/replaceable-site.ts';
import { dumpDatabase, readStoredRow } from '#tests/e2e/support/database.ts';
import { getStudiedBackup, studiedMorning } from '../e2e/support/studied-weeks.ts';
import { olderReleasesTag } from '../e2e/support/release-tags.ts';

const STARTED_SECTION_PATH = 'learn/5.3/copies-that-disagree/';

let site: ReplaceableSite;
test.use({ viewport: { width: 360, height: 740 } });

for (const release of [
  lastRelease,
  levelsRelease,
  decksRelease,
  dayListRelease,
  conceptCardsRelease,
  extraStepsRelease,
  importsRelease,
  stepsRelease,
]) {
  test.describe(release.id, release === lastRelease ? {} : olderReleasesTag, () => {
    test.skip(isGitHistoryMissing(release.id), 'The history does not have the release.');
    test.use({
      // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of what a fixture needs from here
      baseURL: async ({}, use) => {
        site = await serveReplaceable(release);
        await use(site.url);
        await site.close();
      },
    });

    test('the installed release updates to this version, which works offline', ({ page }) => updateAndResume(page));
    if (release === decksRelease) {
      test('a half-read prose section resumes as an article', ({ page }) => resumeArticle(page));
    }
  });
}

async function updateAndResume(page: Page): Promise<void> {
  const context = page.context();
  await context.clock.setFixedTime(studiedMorning);
  await restoreBackup(page, site.url, await getStudiedBackup());
  await waitForInstall(page);
  await openReview(page);
  await gradeCard(page, 'Good');
  await open(page, STARTED_SECTION_PATH);
  for (const step of [1, 2]) {
    await waitForStep(page, step);
    await giveAnyAnswer(page);
    await advanceStep(page);
  }
  await open(page, '');
  // Up to release ca97bc10, Today shows the position as a graphic rather than as text.
  const positionIndicator = page.getByRole('img', { name: /^Step 3 of/ }).or(page.getByText(/Step 3 of/));
  await expect(positionIndicator.first()).toBeVisible();
  const { events } = await dumpDatabase(page);

  await site.replace(thisVersion);
  expect(await checkForNewVersion(page)).toBe(true);
  await updatePrompt(page).tap();
  await expectRunningBuild(page, thisVersion);
  await context.setOffline(true);

  expect((await dumpDatabase(page)).events).toEqual(events);
  await open(page, '');
  await expect(page.getByRole('region', { name: 'What’s new' })).toBeVisible();
  await open(page, STARTED_SECTION_PATH);
  // The steps may have been reordered since that release, so the learner resumes at the first main step that was still
  // ahead of them.
  const positionEvents = events.filter(({ kind }) => kind === 'sectionReached') as EventOf<'sectionReached'>[];
  const { id, steps, mainSteps } = readModuleContent('5.3').sections.find((candidate) =>
    STARTED_SECTION_PATH.includes(candidate.id),
  )!;
  const visitedPositions = positionEvents.filter(({ section }) => section === id).toSorted((a, b) => a.tick - b.tick);
  const lastPosition = visitedPositions.pop()!;
  const nextStepIndex = steps
    .slice(0, mainSteps)
    .findIndex(
      (candidate) =>
        candidate.screen >= lastPosition.screen && !visitedPositions.some(({ step }) => step === candidate.id),
    );
  await waitForStep(page, nextStepIndex + 1);
  await openReview(page);
  await gradeCard(page, 'Good');
  await readSection(page);
  await open(page, 'check/5.3/');
  await page.getByRole('button', { name: 'Start', exact: true }).tap();
  await expect(page.getByRole('button', { name: 'Think so' })).toBeVisible();
  await openPuzzle(page, 'puzzles/charged-or-not/');
}

async function resumeArticle(page: Page): Promise<void> {
  const section = 'kafka-acknowledgements';
  const press = (name: string) => page.getByRole('button', { name, exact: true }).first().click();
  await open(page, `learn/5.3/${section}/`);
  await giveAnyAnswer(page);
  for (const _ of [2, 3]) await advanceStep(page);
  await page.locator('input[value=waits]').check();
  for (const name of ['Run it', 'Continue', 'Next', 'Bookmark a paragraph', 'Bookmark this paragraph']) {
    await press(name);
  }
  await page.getByLabel('Your note').fill('Ours is 1');
  await page.getByLabel('Your note').blur();
  await expect
    .poll(async () => JSON.stringify(await readStoredRow(page, 'note', `${section}#set-a-minimum`)))
    .toContain('Ours is 1');
  await open(page, 'learn/');
  const { events } = await dumpDatabase(page);

  await site.replace(thisVersion);
  await openArticle(page, `learn/5.3/${section}/`);
  await expect(page.locator('#demand-two')).toBeFocused();
  await expect(page.locator('#demand-two')).toBeInViewport();
  await expect(page.locator('#set-a-minimum + * textarea')).toHaveValue('Ours is 1');
  await expect(page.locator('#guess [data-verdict]')).toBeAttached();
  await expect(page.locator('#all-means-one [data-right=false] [data-verdict]')).toBeAttached();
  expect((await dumpDatabase(page)).events).toEqual(events);
}
