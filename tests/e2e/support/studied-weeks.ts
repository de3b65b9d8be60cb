/** A learner who has studied for three weeks. Their progress is restored from a backup, as on a new phone. */
import { expect, type BrowserContext, type Page } from '@playwright/test';
import { noExtraStudy } from '#tools/screenshots/scene.ts';
import { sceneTime, readSceneCourse, simulateSceneStudy } from '#tools/screenshots/studied-weeks.ts';
import { finishCourse } from '#tools/screenshots/tab-scenes.ts';
import { openApp, restoreBackup } from '#tests/support/browser.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';

/** The morning after these three weeks, when some cards are due. */
export const studiedMorning = new Date(sceneTime.at);

let made: Promise<string> | undefined;

/** The log of these weeks as a backup. */
export function getStudiedBackup(): Promise<string> {
  return (made ??= readSceneCourse(repositoryRoot)
    .then((course) => simulateSceneStudy(course, noExtraStudy))
    .then(({ backup }) => backup));
}

/** The count of saved answers rises a moment before the app notes that the learner is returning, which the next start needs. */
async function restoreToTheEnd(page: Page, url: string, backup: string): Promise<void> {
  await restoreBackup(page, url, backup);
  await expect.poll(() => page.evaluate(() => Object.values(localStorage).join())).toContain('"isReturning":true');
}

/** Restores the backup into an empty app, and sets the clock to the end of the three weeks. */
export async function restoreStudiedWeeks(page: Page, url: string): Promise<void> {
  await page.context().clock.setFixedTime(studiedMorning);
  await restoreToTheEnd(page, url, await getStudiedBackup());
}

/** What the browser has stored after such a restore, for each address of the app. */
const devices = new Map<string, Awaited<ReturnType<BrowserContext['storageState']>>>();

/**
 * Like `restoreStudiedWeeks`, but only the first test of a worker goes through Settings, and the others get a copy of
 * its storage. Call it before the app is open, and open a page afterwards.
 */
export async function seedStudiedWeeks(page: Page, url: string): Promise<void> {
  const context = page.context();
  const device = devices.get(url);
  if (device === undefined) {
    await restoreStudiedWeeks(page, url);
    devices.set(url, await context.storageState({ indexedDB: true }));
    // The first test must not find the app open either, or it would pass only when it runs first.
    await page.goto('about:blank');
    return;
  }
  await context.clock.setFixedTime(studiedMorning);
  await context.setStorageState(device);
}

/** The same learner has also passed every check, read the closing section, and done the day's review. */
export async function restoreFinishedCourse(page: Page, url: string, finish = finishCourse): Promise<void> {
  const { backup } = await simulateSceneStudy(await readSceneCourse(repositoryRoot), async (learner, course) => {
    await finish(learner, course);
    await learner.review();
  });
  await page.context().clock.setFixedTime(studiedMorning);
  await restoreToTheEnd(page, url, backup);
}

/** Takes Today's offer to review once a week. `day` is an option such as "On Mondays". */
export async function chooseWeeklyReview(page: Page, day: string): Promise<void> {
  await openApp(page, '');
  await page.getByRole('link', { name: 'Review once a week instead?' }).click();
  const saved = page.locator('dl > div', { hasText: 'Saved answers and changes' });
  await expect(saved).toContainText(/\d/);
  const before = (await saved.textContent()) ?? '';
  await page.getByLabel('When to review').selectOption({ label: day });
  await expect(saved).not.toHaveText(before);
}
