/** An update meets a download that never ends, or its switch comes at a bad time. */
import type { Locator, Page } from '@playwright/test';
import { measureSiteBytes } from '#build/site-bytes.ts';
import { isGitHistoryMissing } from '#tests/support/other-commits.ts';
import { expect, waitForInstall, open, started } from '../support/app-test.ts';
import { lastRelease, nextVersion, plainTextRelease, readStartScriptUrl, thisVersion } from '../support/builds.ts';
import type { SiteBuild } from '../support/builds.ts';
import { answerItem, readRemainingItems, readCurrentItem } from '../support/check-taker.ts';
import { fixCheckSeed } from '#tests/e2e/support/fixed-seed.ts';
import {
  hasWaitingWorker,
  listCachedFiles,
  checkForNewVersion,
  expectRunningBuild,
  serveReplaceable,
  updatePrompt,
  type ReplaceableSite,
} from '../support/replaceable-site.ts';
import { dumpDatabase } from '#tests/e2e/support/database.ts';
import { delayWorkerActivation, waitForIdleWork, readSentWorkerMessages, test } from '../support/update-test.ts';
import { olderReleasesTag } from '../support/release-tags.ts';

// A download ends by itself after a minute, and no test may pass because it has waited for that.
const soon = expect.configure({ timeout: 40_000 });
const optionalContent = /content\/optional\//;
const NO_HISTORY = 'Releases are built from the history, which this copy of the sources does not have.';

let site: ReplaceableSite;
test.afterEach(() => site?.close());

async function firstVisit(page: Page, build: SiteBuild, stalledPaths?: RegExp): Promise<void> {
  site = await serveReplaceable(build);
  if (stalledPaths) site.stall(stalledPaths);
  await open(page, `${site.url}learn/`);
  await waitForInstall(page);
  await waitForIdleWork(page);
  if (stalledPaths) await expect.poll(site.stalled).toHaveLength(1);
}

async function release(page: Page, build: SiteBuild): Promise<void> {
  await site.replace(build);
  expect(await checkForNewVersion(page)).toBe(true);
  await expect(updatePrompt(page)).toBeVisible();
}

/** Follows a link inside the app, so that the page is not loaded again. */
const goTo = (page: Page, path: string): Promise<void> =>
  page.evaluate(
    (href) => document.body.appendChild(Object.assign(document.createElement('a'), { href })).click(),
    path,
  );

const openQuestion = (page: Page): Locator => page.getByRole('img', { name: /^Question 1 of/ });
/** What Learn tells a new learner, in the releases and in this version. */
const learnersPlace = (page: Page): Locator => page.getByText(/not started|^Next · /).first();

async function startCheck(page: Page): Promise<void> {
  await goTo(page, '/check/5.1/');
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(openQuestion(page)).toBeVisible();
  await expect(page.getByRole('complementary', { name: 'New version' })).toBeHidden();
  await expect.poll(async () => (await dumpDatabase(page)).events.map(({ kind }) => kind)).toContain('checkStarted');
}

/** The locks that workers hold, and those that they wait for. */
const locksOf = (page: Page, state: 'held' | 'pending'): Promise<readonly unknown[]> =>
  page.evaluate(
    async (state) =>
      ((await navigator.locks.query())[state] ?? []).filter(({ name }) => /-(files|tidy) /.test(name ?? '')),
    state,
  );

test('no stalled download keeps an update from being installed, offered or applied', async ({ page }) => {
  await firstVisit(page, thisVersion, optionalContent);
  const [stalledFirst] = site.stalled();
  await release(page, nextVersion);
  expect(site.stalled()).toEqual([stalledFirst]);

  // The browser's next look for a new version stalls too, and a page that starts must not wait for it.
  site.stall(/sw\.js/);
  await open(page, `${site.url}learn/`);
  await soon(updatePrompt(page)).toBeVisible();

  // The learner opens something that is not on the device yet, and its answer stops halfway.
  const wanted = measureSiteBytes(nextVersion.outDir).optional.findLast(({ file }) => optionalContent.test(file))?.file;
  site.stall(optionalContent, 'inBody');
  await page.evaluate((path) => fetch(path).then((response) => void response.text().catch(() => {})), `/${wanted}`);
  expect(site.stalled()).toContain(`/${wanted}`);

  await updatePrompt(page).click();
  await soon(page.locator(`link[href="${readStartScriptUrl(nextVersion)}"]`)).toBeAttached();
  await started(page);

  // The new version fetches what the old one had to leave.
  await waitForIdleWork(page);
  site.recover();
  await expect(async () => {
    await open(page, `${site.url}learn/`);
    await expect.poll(() => listCachedFiles(page), { timeout: 20_000 }).toContain(`/${wanted}`);
  }).toPass();
});

test('the tap shows that it was taken, and a switch that comes during a check is offered again afterwards', async ({
  page,
  context,
}) => {
  await fixCheckSeed(context);
  await firstVisit(page, thisVersion);
  await release(page, nextVersion);
  const switchNow = await delayWorkerActivation(page);
  await updatePrompt(page).click();
  await expect(page.getByRole('button', { name: 'Updating…' })).toBeDisabled();
  await expect.poll(() => readSentWorkerMessages(page)).toContain('SKIP_WAITING');

  await startCheck(page);
  await switchNow();
  await expect.poll(() => hasWaitingWorker(page)).toBe(false);
  await answerItem(page, await readCurrentItem(page, '5.1'), true, 'Think so');
  await expect.poll(() => readRemainingItems(page, '5.1')).toHaveLength(9);
  await expectRunningBuild(page, thisVersion);
  // Any later message could have restarted the old worker.
  expect(await readSentWorkerMessages(page)).toEqual(['PAGE_RUNS', 'PREPARE_HANDOVER', 'SKIP_WAITING']);

  await goTo(page, '/you/');
  await updatePrompt(page).click();
  await expectRunningBuild(page, nextVersion);
});

for (const [name, old, next] of [
  ['this version', thisVersion, nextVersion],
  ['the last release', lastRelease, thisVersion],
  ['3c1a735d', plainTextRelease, thisVersion],
] as const) {
  test(
    `a page of ${name} keeps its chunks if the new worker takes over before the page is idle`,
    old === plainTextRelease ? olderReleasesTag : {},
    async ({ page, context }) => {
      test.skip(old !== thisVersion && isGitHistoryMissing(old.id), NO_HISTORY);
      await firstVisit(page, old);
      await release(page, next);
      await page.addInitScript(() => {
        const due: (() => void)[] = [];
        const becomeIdle = (): void => {
          Object.assign(window, { requestIdleCallback: (run: () => void) => setTimeout(run) });
          for (const run of due) run();
        };
        addEventListener('becomeidle', becomeIdle);
        Object.assign(window, { requestIdleCallback: (run: () => void) => due.push(run) });
      });
      await open(page, `${site.url}learn/`);
      await expect(learnersPlace(page)).toBeVisible();
      await expect.poll(() => locksOf(page, 'held')).toEqual([]);
      await page.evaluate(async () =>
        (await navigator.serviceWorker.ready).waiting?.postMessage({ type: 'SKIP_WAITING', isPrepared: true }),
      );
      await expect.poll(() => hasWaitingWorker(page)).toBe(false);

      await site.close();
      await context.setOffline(true);
      await page.evaluate(() => dispatchEvent(new Event('becomeidle')));
      await waitForIdleWork(page);
      // 3c1a735d cannot notice a switch that it has missed, so it gets the new version at its next start.
      if (old !== plainTextRelease) await expect(updatePrompt(page)).toBeVisible();
      // The worker handles its events in order, so it has begun to delete files by the end of this request, if ever.
      await page.evaluate(() => fetch('/boot.js').then(({ ok }) => ok));
      await expect.poll(() => locksOf(page, 'held')).toEqual([]);
      expect(await listCachedFiles(page)).toContain(readStartScriptUrl(old));
      await page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: 'Practise' }).click();
      await expect(page.getByRole('heading', { level: 1 })).toHaveText('Practise');
      await expectRunningBuild(page, old);
      await open(page, site.url);
      await expectRunningBuild(page, next);
    },
  );
}

test(
  '3c1a735d gets this version in spite of a stalled download, and is not reloaded during a check',
  olderReleasesTag,
  async ({ page }) => {
    test.skip(isGitHistoryMissing(plainTextRelease.id), NO_HISTORY);
    await firstVisit(page, plainTextRelease, optionalContent);
    await release(page, thisVersion);
    expect(site.stalled()).toHaveLength(1);

    // Nothing can stop the old worker, so the new one waits for it briefly and then drops the tap.
    await updatePrompt(page).click();
    await expect.poll(() => locksOf(page, 'pending'), { intervals: [50] }).toHaveLength(1);
    await expect.poll(() => locksOf(page, 'pending')).toEqual([]);
    await startCheck(page);
    const { events } = await dumpDatabase(page);
    site.recover();
    await expect.poll(() => locksOf(page, 'held')).toEqual([]);
    await expect(openQuestion(page)).toBeVisible();

    await goTo(page, '/learn/');
    await expect(learnersPlace(page)).toBeVisible();
    expect(await hasWaitingWorker(page)).toBe(true);
    await expectRunningBuild(page, plainTextRelease);
    await updatePrompt(page).click();
    await expectRunningBuild(page, thisVersion);
    await started(page);
    await expect.poll(() => listCachedFiles(page)).not.toContain(readStartScriptUrl(plainTextRelease));
    expect((await dumpDatabase(page)).events).toEqual(events);
  },
);
