/** A learner has installed the last release, then updates to this version and goes offline. */
import type { Page } from '@playwright/test';
import { openPuzzle } from '#tests/e2e/support/puzzle-player.ts';
import type { UpdateNotes } from '#content/compiled.ts';
import type { EventOf } from '#study/progress/log/event.ts';
import { restoreBackup } from '#tests/support/browser.ts';
import { isLastReleaseMissing } from '#tests/support/other-commits.ts';
import { expect, waitForInstall, open, test } from '#tests/e2e/support/app-test.ts';
import { lastRelease, thisVersion, type SiteBuild } from '#tests/e2e/support/builds.ts';
import { readModuleContent, readShippedContent } from '#tests/e2e/support/course.ts';
import {
  giveAnyAnswer,
  waitForStep,
  gradeCard,
  openReview,
  readSection,
  advanceStep,
} from '#tests/e2e/support/learner.ts';
import { expectOptionalPagesToOpen, waitForOptionalFiles } from '#tests/e2e/support/optional-files.ts';
import {
  checkForNewVersion,
  closeAppUntilUpdated,
  expectRunningBuild,
  serveReplaceable,
  updatePrompt,
  type ReplaceableSite,
} from '#tests/e2e/support/replaceable-site.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';
import { getStudiedBackup, studiedMorning } from '#tests/e2e/support/studied-weeks.ts';

const STARTED_SECTION_PATH = 'learn/5.3/copies-that-disagree/';

const listNoteIds = ({ outDir }: SiteBuild): readonly string[] =>
  readShippedContent<UpdateNotes>('update-notes', 'content', outDir).notes.map(({ id }) => id);

let site: ReplaceableSite;
test.skip(isLastReleaseMissing(), 'The history does not have the last release.');
test.use({
  viewport: { width: 360, height: 740 },
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of what a fixture needs from here
  baseURL: async ({}, use) => {
    site = await serveReplaceable(lastRelease);
    await use(site.url);
    await site.close();
  },
});

test('the installed last release updates to this version, which works offline', async ({ page }) => {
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
  await expect(page.getByText(/Step 3 of/).first()).toBeVisible();
  const { events } = await dumpDatabase(page);

  await site.replace(thisVersion);
  expect(await checkForNewVersion(page)).toBe(true);
  await updatePrompt(page).tap();
  await expectRunningBuild(page, thisVersion);
  await context.setOffline(true);

  expect((await dumpDatabase(page)).events).toEqual(events);
  await open(page, '');
  const hasNewNotes = listNoteIds(thisVersion).some((noteId) => !listNoteIds(lastRelease).includes(noteId));
  await expect(page.getByText(/Step \d+ of/).first()).toBeVisible();
  await expect(page.getByRole('region', { name: 'What’s new' })).toBeVisible({ visible: hasNewNotes });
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
});

for (const [description, applyUpdate] of [
  ['accepts the update', (page: Page) => updatePrompt(page).tap()],
  ['closes the app', (page: Page) => closeAppUntilUpdated(page).then(() => open(page, ''))],
] as const) {
  test(`a learner who goes offline at once and ${description} can still open a deeper section`, async ({ page }) => {
    await page.context().clock.setFixedTime(studiedMorning);
    await restoreBackup(page, site.url, await getStudiedBackup());
    await waitForInstall(page);
    await waitForOptionalFiles(page);
    await site.replace(thisVersion);
    expect(await checkForNewVersion(page)).toBe(true);
    await site.close();

    await applyUpdate(page);
    await expectRunningBuild(page, thisVersion);
    await expectOptionalPagesToOpen(page);
  });
}
