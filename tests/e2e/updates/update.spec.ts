/** A new version of the app is released while learners use the old one. */
import { expect, waitForInstall, open, started } from '../support/app-test.ts';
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
  const now = thisVersionInSubfolder;
  const next = nextVersionInSubfolder;
  let site: ReplaceableSite;
  test.beforeEach(async () => {
    site = await serveReplaceable(now);
  });
  test.afterEach(() => site.close());

  test('the old version keeps working until the learner asks for the new one', async ({ page, context }) => {
    await open(page, site.url);
    await waitForInstall(page);
    await site.replace(next);
    await page.reload();
    await started(page);
    await expect(updatePrompt(page)).toBeVisible();
    expect(await hasWaitingWorker(page)).toBe(true);
    await expectRunningBuild(page, now);
    // This page has not loaded this code yet, and the server no longer has it.
    for (const tab of ['Learn', 'Practise', 'Progress']) {
      await page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: tab, exact: true }).click();
      await expect(page.getByRole('heading', { level: 1 })).toBeFocused();
    }
    await expectRunningBuild(page, now);
    await updatePrompt(page).click();
    await expectRunningBuild(page, next);
    await started(page);
    await expect(page).toHaveURL(`${site.url}you/`);
    await expect(updatePrompt(page)).toBeHidden();

    await site.close();
    await context.setOffline(true);
    for (const path of ['you/', '', 'learn/5.1/two-machines-is-enough']) {
      await open(page, site.url + path);
      await expectRunningBuild(page, next);
      await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    }
  });

  test('no tab offers the update while a card is open, and each tab updates on its own', async ({ page, context }) => {
    await restoreStudiedWeeks(page, site.url);
    await waitForInstall(page);
    const other = await context.newPage();
    await open(page, `${site.url}review/`);
    await expect(currentReviewCard(page)).toBeVisible();
    await open(other, site.url);
    await site.replace(next);
    await checkForNewVersion(other);
    await expect(updatePrompt(other)).toBeVisible();
    await waitForIdleWork(page);
    await expect(updatePrompt(page)).toBeHidden();

    await updatePrompt(other).click();
    await expectRunningBuild(other, next);
    await started(other);
    await waitForInstall(other);
    // The first tab still runs the old version with an open card, so it must not be interrupted.
    await expectRunningBuild(page, now);
    await showAnswer(page);
    await expect(updatePrompt(page)).toBeHidden();
    await page.getByRole('button', { name: /^Good/ }).click();
    await expect(reviewCounter(page)).toHaveText(/^2 of /);
    await gradeCard(page, 'Hard');
    await expect(updatePrompt(page)).toBeHidden();
    await page.getByRole('link', { name: 'Search' }).click();
    await expect(page.getByRole('heading', { level: 1, name: 'Search' })).toBeVisible();
    await expectRunningBuild(page, now);
    await updatePrompt(page).click();
    await expectRunningBuild(page, next);
    await started(page);
    await expect(updatePrompt(page)).toBeHidden();
  });
});

test('a version that was fetched in the middle of a deployment is not installed, and the next attempt installs it completely', async ({
  page,
}, testInfo) => {
  const site = await serveReplaceable(thisVersion);
  try {
    await open(page, site.url);
    await waitForInstall(page);
    await site.replace(createHalfDeployedSite(testInfo.outputPath('half')));
    expect(await checkForNewVersion(page)).toBe(false);
    expect(await listCachedFiles(page)).toContain(readStartScriptUrl(nextVersion));

    // The deployment is reverted, and nothing of it may be left.
    await site.replace(thisVersion);
    await open(page, site.url);
    await expectRunningBuild(page, thisVersion);
    await expect.poll(() => listCachedFiles(page)).not.toContain(readStartScriptUrl(nextVersion));

    await site.replace(nextVersion);
    expect(await checkForNewVersion(page)).toBe(true);
    await updatePrompt(page).click();
    await expectRunningBuild(page, nextVersion);
    await started(page);
    await expect.poll(() => listCachedFiles(page)).not.toContain(readStartScriptUrl(thisVersion));
    expect(await listCachedFiles(page)).toContain(readStartScriptUrl(nextVersion));
  } finally {
    await site.close();
  }
});

test('the prompt leaves the end of a page free on a phone and all of it on a laptop, and can be closed', async ({
  page,
}) => {
  const site = await serveReplaceable(thisVersion);
  const edge = (selector: string, side: 'top' | 'bottom' | 'left' | 'right') =>
    page
      .locator(selector)
      .last()
      .evaluate((element, name) => element.getBoundingClientRect()[name], side);
  const prompt = '[aria-label="New version"]';
  try {
    await page.setViewportSize({ width: 360, height: 740 });
    await open(page, `${site.url}practise/`);
    await waitForInstall(page);
    await site.replace(nextVersion);
    await checkForNewVersion(page);
    await expect(updatePrompt(page)).toBeVisible();
    await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
    expect(await edge('main a', 'bottom')).toBeLessThanOrEqual(await edge(prompt, 'top'));
    await page.setViewportSize({ width: 320, height: 640 });
    expect(await edge(prompt, 'bottom')).toBeLessThan((await edge(prompt, 'top')) + 80);
    await page.setViewportSize({ width: 1280, height: 800 });
    expect(await edge(prompt, 'right')).toBeLessThanOrEqual(await edge('main', 'left'));
    await page.getByRole('button', { name: 'Update later' }).click();
    await expect(page.locator(prompt)).toBeHidden();
    await expect(page.locator('main h1')).toBeFocused();
    await expectRunningBuild(page, thisVersion);
  } finally {
    await site.close();
  }
});
