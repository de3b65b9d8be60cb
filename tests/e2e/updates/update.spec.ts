/** A new version of the app is released while learners use the old one. */
import { expect, installed, open, started } from '../support/app-test.ts';
import {
  halfReplaced,
  nextVersion,
  nextVersionBelow,
  startScript,
  thisVersion,
  thisVersionBelow,
} from '../support/builds.ts';
import { counter, gradeCard, openCard, showAnswer } from '../support/learner.ts';
import {
  isWaiting,
  keptFiles,
  lookForUpdate,
  runs,
  serveReplaceable,
  updatePrompt,
  type ReplaceableSite,
} from '../support/replaceable-site.ts';
import { restoreStudiedWeeks } from '../support/studied-weeks.ts';
import { idleWorkDone, test } from '../support/update-test.ts';

test.describe('under a sub-path', () => {
  const now = thisVersionBelow;
  const next = nextVersionBelow;
  let site: ReplaceableSite;
  test.beforeEach(async () => {
    site = await serveReplaceable(now);
  });
  test.afterEach(() => site.close());

  test('the old version keeps working until the learner asks for the new one', async ({ page, context }) => {
    await open(page, site.url);
    await installed(page);
    await site.replace(next);
    await page.reload();
    await started(page);
    await expect(updatePrompt(page)).toBeVisible();
    expect(await isWaiting(page)).toBe(true);
    await runs(page, now);
    // This page has not loaded this code yet, and the server no longer has it.
    for (const tab of ['Learn', 'Practise', 'Progress']) {
      await page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: tab, exact: true }).click();
      await expect(page.getByRole('heading', { level: 1 })).toBeFocused();
    }
    await runs(page, now);
    await updatePrompt(page).click();
    await runs(page, next);
    await started(page);
    await expect(page).toHaveURL(`${site.url}you/`);
    await expect(updatePrompt(page)).toBeHidden();

    await site.close();
    await context.setOffline(true);
    for (const path of ['you/', '', 'learn/5.1/two-machines-is-enough']) {
      await open(page, site.url + path);
      await runs(page, next);
      await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    }
  });

  test('no tab offers the update while a card is open, and each tab updates on its own', async ({ page, context }) => {
    await restoreStudiedWeeks(page, site.url);
    await installed(page);
    const other = await context.newPage();
    await open(page, `${site.url}review/`);
    await expect(openCard(page)).toBeVisible();
    await open(other, site.url);
    await site.replace(next);
    await lookForUpdate(other);
    await expect(updatePrompt(other)).toBeVisible();
    await idleWorkDone(page);
    await expect(updatePrompt(page)).toBeHidden();

    await updatePrompt(other).click();
    await runs(other, next);
    await started(other);
    await installed(other);
    // The first tab still runs the old version with an open card, so it must not be interrupted.
    await runs(page, now);
    await showAnswer(page);
    await expect(updatePrompt(page)).toBeHidden();
    await page.getByRole('button', { name: /^Good/ }).click();
    await expect(counter(page)).toHaveText(/^2 of /);
    await gradeCard(page, 'Hard');
    await expect(updatePrompt(page)).toBeHidden();
    await page.getByRole('link', { name: 'Search' }).click();
    await expect(page.getByRole('heading', { level: 1, name: 'Search' })).toBeVisible();
    await runs(page, now);
    await updatePrompt(page).click();
    await runs(page, next);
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
    await installed(page);
    await site.replace(halfReplaced(testInfo.outputPath('half')));
    expect(await lookForUpdate(page)).toBe(false);
    expect(await keptFiles(page)).toContain(startScript(nextVersion));

    // The deployment is reverted, and nothing of it may be left.
    await site.replace(thisVersion);
    await open(page, site.url);
    await runs(page, thisVersion);
    await expect.poll(() => keptFiles(page)).not.toContain(startScript(nextVersion));

    await site.replace(nextVersion);
    expect(await lookForUpdate(page)).toBe(true);
    await updatePrompt(page).click();
    await runs(page, nextVersion);
    await started(page);
    await expect.poll(() => keptFiles(page)).not.toContain(startScript(thisVersion));
    expect(await keptFiles(page)).toContain(startScript(nextVersion));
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
    await installed(page);
    await site.replace(nextVersion);
    await lookForUpdate(page);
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
    await runs(page, thisVersion);
  } finally {
    await site.close();
  }
});
