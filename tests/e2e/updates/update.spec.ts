/** Tests what happens when a new version of the app is released while learners are using the old one. */
import { expect, waitForInstall, open, waitForAppStart } from '../support/app-test.ts';
import {
  createHalfDeployedSite,
  nextVersion,
  nextVersionInSubfolder,
  readStartScriptUrl,
  thisVersion,
  thisVersionInSubfolder,
} from '../support/builds.ts';
import { reviewCounter, gradeCard, currentReviewCard, showAnswer } from '../support/learner.ts';
import {
  hasWaitingWorker,
  listCachedFiles,
  checkForNewVersion,
  expectRunningBuild,
  serveReplaceable,
  updatePrompt,
  type ReplaceableSite,
} from '../support/replaceable-site.ts';
import { restoreStudiedWeeks } from '../support/studied-weeks.ts';
import { waitForIdleWork, test } from '../support/update-test.ts';

test.describe('under a sub-path', () => {
  const currentBuild = thisVersionInSubfolder;
  const nextBuild = nextVersionInSubfolder;
  let site: ReplaceableSite;
  test.beforeEach(async () => {
    site = await serveReplaceable(currentBuild);
  });
  test.afterEach(() => site.close());

  test('the old version keeps working until the learner asks for the new one', async ({ page, context }) => {
    await open(page, site.url);
    await waitForInstall(page);
    await site.replace(nextBuild);
    await page.reload();
    await waitForAppStart(page);
    await expect(updatePrompt(page)).toBeVisible();
    expect(await hasWaitingWorker(page)).toBe(true);
    await expectRunningBuild(page, currentBuild);
    // The page hasn't loaded the code for these tabs yet, and the server no longer has it.
    for (const tab of ['Learn', 'Practise', 'Progress']) {
      await page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: tab, exact: true }).click();
      await expect(page.getByRole('heading', { level: 1 })).toBeFocused();
    }
    await expectRunningBuild(page, currentBuild);
    await updatePrompt(page).click();
    await expectRunningBuild(page, nextBuild);
    await waitForAppStart(page);
    await expect(page).toHaveURL(`${site.url}you/`);
    await expect(updatePrompt(page)).toBeHidden();

    await site.close();
    await context.setOffline(true);
    for (const path of ['you/', '', 'learn/5.1/two-machines-is-enough']) {
      await open(page, site.url + path);
      await expectRunningBuild(page, nextBuild);
      await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    }
  });

  test('a tab doesn’t offer the update while it has a card open, and each tab updates independently', async ({
    page,
    context,
  }) => {
    await restoreStudiedWeeks(page, site.url);
    await waitForInstall(page);
    const otherTab = await context.newPage();
    await open(page, `${site.url}review/`);
    await expect(currentReviewCard(page)).toBeVisible();
    await open(otherTab, site.url);
    await site.replace(nextBuild);
    await checkForNewVersion(otherTab);
    await expect(updatePrompt(otherTab)).toBeVisible();
    await waitForIdleWork(page);
    await expect(updatePrompt(page)).toBeHidden();

    await updatePrompt(otherTab).click();
    await expectRunningBuild(otherTab, nextBuild);
    await waitForAppStart(otherTab);
    await waitForInstall(otherTab);
    // The first tab is still running the old version with a card open, so it mustn't be interrupted.
    await expectRunningBuild(page, currentBuild);
    await showAnswer(page);
    await expect(updatePrompt(page)).toBeHidden();
    await page.getByRole('button', { name: /^Good/ }).click();
    await expect(reviewCounter(page)).toHaveText(/^2 of /);
    await gradeCard(page, 'Hard');
    await expect(updatePrompt(page)).toBeHidden();
    await page.getByRole('link', { name: 'Search' }).click();
    await expect(page.getByRole('heading', { level: 1, name: 'Search' })).toBeVisible();
    await expectRunningBuild(page, currentBuild);
    await updatePrompt(page).click();
    await expectRunningBuild(page, nextBuild);
    await waitForAppStart(page);
    await expect(updatePrompt(page)).toBeHidden();
  });
});

test('a version fetched in the middle of a deployment isn’t installed, and the next attempt installs it completely', async ({
  page,
}, testInfo) => {
  const site = await serveReplaceable(thisVersion);
  try {
    await open(page, site.url);
    await waitForInstall(page);
    await site.replace(createHalfDeployedSite(testInfo.outputPath('half')));
    expect(await checkForNewVersion(page)).toBe(false);
    expect(await listCachedFiles(page)).toContain(readStartScriptUrl(nextVersion));

    // The deployment is rolled back, and none of its files should stay in the cache.
    await site.replace(thisVersion);
    await open(page, site.url);
    await expectRunningBuild(page, thisVersion);
    await expect.poll(() => listCachedFiles(page)).not.toContain(readStartScriptUrl(nextVersion));

    await site.replace(nextVersion);
    expect(await checkForNewVersion(page)).toBe(true);
    await updatePrompt(page).click();
    await expectRunningBuild(page, nextVersion);
    await waitForAppStart(page);
    await expect.poll(() => listCachedFiles(page)).not.toContain(readStartScriptUrl(thisVersion));
    expect(await listCachedFiles(page)).toContain(readStartScriptUrl(nextVersion));
  } finally {
    await site.close();
  }
});

test('the update prompt covers neither the end of a page on a phone nor any of it on a laptop, and can be dismissed', async ({
  page,
}) => {
  const site = await serveReplaceable(thisVersion);
  const measureEdge = (selector: string, side: 'top' | 'bottom' | 'left' | 'right') =>
    page
      .locator(selector)
      .last()
      .evaluate((element, edgeName) => element.getBoundingClientRect()[edgeName], side);
  const promptSelector = '[aria-label="New version"]';
  try {
    await page.setViewportSize({ width: 360, height: 740 });
    await open(page, `${site.url}practise/`);
    await waitForInstall(page);
    await site.replace(nextVersion);
    await checkForNewVersion(page);
    await expect(updatePrompt(page)).toBeVisible();
    await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
    expect(await measureEdge('main a', 'bottom')).toBeLessThanOrEqual(await measureEdge(promptSelector, 'top'));
    await page.setViewportSize({ width: 320, height: 640 });
    expect(await measureEdge(promptSelector, 'bottom')).toBeLessThan((await measureEdge(promptSelector, 'top')) + 80);
    await page.setViewportSize({ width: 1280, height: 800 });
    expect(await measureEdge(promptSelector, 'right')).toBeLessThanOrEqual(await measureEdge('main', 'left'));
    await page.getByRole('button', { name: 'Update later' }).click();
    await expect(page.locator(promptSelector)).toBeHidden();
    await expect(page.locator('main h1')).toBeFocused();
    await expectRunningBuild(page, thisVersion);
  } finally {
    await site.close();
  }
});
