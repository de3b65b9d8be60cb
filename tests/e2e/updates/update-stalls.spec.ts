/** Tests updates when a download stalls, or when the new worker takes over at a bad time. */
import type { Locator, Page } from '@playwright/test';
import { measureSiteBytes } from '#tools/bench/site-bytes.ts';
import { expect, open, waitForAppStart } from '../support/app-test.ts';
import { nextVersion, readStartScriptUrl, thisVersion } from '../support/builds.ts';
import { answerItem, readRemainingItems, readCurrentItem } from '../support/check-taker.ts';
import { fixCheckSeed } from '#tests/e2e/support/fixed-seed.ts';
import {
  hasWaitingWorker,
  listCachedFiles,
  expectRunningBuild,
  serveReplaceable,
  updatePrompt,
  type ReplaceableSite,
} from '../support/replaceable-site.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';
import { delayWorkerActivation, waitForIdleWork, readSentWorkerMessages, test } from '../support/update-test.ts';
import { expectChunksToSurviveTakeover, publishUpdate, visitAndInstall } from '#tests/e2e/support/takeover.ts';

// A stalled download times out after a minute. This timeout is shorter, so that no test can pass just by waiting for
// that.
const expectSoon = expect.configure({ timeout: 40_000 });
const OPTIONAL_CONTENT_PATTERN = /content\/optional\//;
let site: ReplaceableSite;
test.beforeEach(async () => {
  site = await serveReplaceable(thisVersion);
});

test.afterEach(() => site.close());

/** Follows a link inside the app, so that the page doesn't reload. */
const navigateInApp = (page: Page, path: string): Promise<void> =>
  page.evaluate(
    (href) => document.body.appendChild(Object.assign(document.createElement('a'), { href })).click(),
    path,
  );

const firstQuestionIndicator = (page: Page): Locator => page.getByRole('img', { name: /^Question 1 of/ });
async function startCheck(page: Page): Promise<void> {
  await navigateInApp(page, '/check/5.1/');
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(firstQuestionIndicator(page)).toBeVisible();
  await expect(page.getByRole('complementary', { name: 'New version' })).toBeHidden();
  await expect.poll(async () => (await dumpDatabase(page)).events.map(({ kind }) => kind)).toContain('checkStarted');
}

test('a stalled download doesn’t stop an update from being installed, offered or applied', async ({ page }) => {
  site.stall(OPTIONAL_CONTENT_PATTERN);
  await visitAndInstall(page, site);
  await expect.poll(site.listStalledPaths).toHaveLength(1);
  const [firstStalledPath] = site.listStalledPaths();
  await publishUpdate(page, site, nextVersion);
  await expect.poll(site.listStalledPaths).toEqual([firstStalledPath]);

  // The browser's next update check stalls too, and a page that's starting mustn't wait for it.
  site.stall(/sw\.js/);
  await open(page, `${site.url}learn/`);
  await expectSoon(updatePrompt(page)).toBeVisible();

  // The learner opens a file that isn't cached yet, and the response stalls partway through.
  const uncachedFile = measureSiteBytes(nextVersion.outDir).optional.findLast(({ file }) =>
    OPTIONAL_CONTENT_PATTERN.test(file),
  )?.file;
  site.stall(OPTIONAL_CONTENT_PATTERN, 'inBody');
  await page.evaluate(
    (path) => fetch(path).then((response) => void response.text().catch(() => {})),
    `/${uncachedFile}`,
  );
  expect(site.listStalledPaths()).toContain(`/${uncachedFile}`);

  await updatePrompt(page).click();
  await expectSoon(page.locator(`link[href="${readStartScriptUrl(nextVersion)}"]`)).toBeAttached();
  await waitForAppStart(page);

  // The new version downloads the files that the old one couldn't finish.
  await waitForIdleWork(page);
  site.recover();
  await expect(async () => {
    await open(page, `${site.url}learn/`);
    await expect.poll(() => listCachedFiles(page), { timeout: 20_000 }).toContain(`/${uncachedFile}`);
  }).toPass();
});

test('tapping Update shows progress, and if the new worker takes over during a check, the update is offered again afterwards', async ({
  page,
  context,
}) => {
  await fixCheckSeed(context);
  await visitAndInstall(page, site);
  await publishUpdate(page, site, nextVersion);
  const activateWorker = await delayWorkerActivation(page);
  await updatePrompt(page).click();
  await expect(page.getByRole('button', { name: 'Updating…' })).toBeDisabled();
  await expect.poll(() => readSentWorkerMessages(page)).toContain('SKIP_WAITING');

  await startCheck(page);
  await activateWorker();
  await expect.poll(() => hasWaitingWorker(page)).toBe(false);
  await answerItem(page, await readCurrentItem(page, '5.1'), true, 'Think so');
  await expect.poll(() => readRemainingItems(page, '5.1')).toHaveLength(9);
  await expectRunningBuild(page, thisVersion);
  // A message sent after SKIP_WAITING could have restarted the old worker.
  expect(await readSentWorkerMessages(page)).toEqual(['PAGE_RUNS', 'PREPARE_HANDOVER', 'SKIP_WAITING']);

  await navigateInApp(page, '/you/');
  await updatePrompt(page).click();
  await expectRunningBuild(page, nextVersion);
});

test('a page keeps its chunks if the new worker takes over before the page is idle', ({ page }) =>
  expectChunksToSurviveTakeover(page, site, thisVersion, nextVersion));
