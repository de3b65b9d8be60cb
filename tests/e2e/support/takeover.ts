import type { Locator, Page } from '@playwright/test';
import { expect, waitForInstall, open } from './app-test.ts';
import { readStartScriptUrl } from './builds.ts';
import type { SiteBuild } from './builds.ts';
import {
  hasWaitingWorker,
  listCachedFiles,
  checkForNewVersion,
  expectRunningBuild,
  updatePrompt,
  type ReplaceableSite,
} from './replaceable-site.ts';
import { waitForIdleWork } from './update-test.ts';

export async function visitAndInstall(page: Page, site: ReplaceableSite): Promise<void> {
  await open(page, `${site.url}learn/`);
  await waitForInstall(page);
  await waitForIdleWork(page);
}

export async function publishUpdate(page: Page, site: ReplaceableSite, build: SiteBuild): Promise<void> {
  await site.replace(build);
  expect(await checkForNewVersion(page)).toBe(true);
  await expect(updatePrompt(page)).toBeVisible();
}

/** The progress text that the Learn tab shows a new learner. */
const progressHint = (page: Page): Locator => page.getByText(/^Next · /).first();

/** Returns the cleanup locks that service workers currently hold. */
const listWorkerLocks = (page: Page): Promise<readonly unknown[]> =>
  page.evaluate(async () =>
    ((await navigator.locks.query()).held ?? []).filter(({ name }) => name?.includes('-tidy ')),
  );

/** Lets the worker of `newBuild` take over before a page of `oldBuild`, which `site` serves, is idle. */
export async function expectChunksToSurviveTakeover(
  page: Page,
  site: ReplaceableSite,
  oldBuild: SiteBuild,
  newBuild: SiteBuild,
): Promise<void> {
  await visitAndInstall(page, site);
  await publishUpdate(page, site, newBuild);
  // Hold back idle callbacks until the test dispatches `becomeidle`.
  await page.addInitScript(() => {
    const pendingCallbacks: (() => void)[] = [];
    const becomeIdle = (): void => {
      Object.assign(window, { requestIdleCallback: (callback: () => void) => setTimeout(callback) });
      for (const callback of pendingCallbacks) callback();
    };
    addEventListener('becomeidle', becomeIdle);
    Object.assign(window, { requestIdleCallback: (callback: () => void) => pendingCallbacks.push(callback) });
  });
  await open(page, `${site.url}learn/`);
  await expect(progressHint(page)).toBeVisible();
  await expect.poll(() => listWorkerLocks(page)).toEqual([]);
  await page.evaluate(async () => (await navigator.serviceWorker.ready).waiting?.postMessage({ type: 'SKIP_WAITING' }));
  await expect.poll(() => hasWaitingWorker(page)).toBe(false);

  await site.close();
  await page.context().setOffline(true);
  await page.evaluate(() => dispatchEvent(new Event('becomeidle')));
  await waitForIdleWork(page);
  await expect(updatePrompt(page)).toBeVisible();
  // The worker handles events in order, so if it's going to delete files, it will have started by the end of this
  // request.
  await page.evaluate(() => fetch('/boot.js').then(({ ok }) => ok));
  await expect.poll(() => listWorkerLocks(page)).toEqual([]);
  expect(await listCachedFiles(page)).toContain(readStartScriptUrl(oldBuild));
  await page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: 'Practise' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Practise');
  await expectRunningBuild(page, oldBuild);
  await open(page, site.url);
  await expectRunningBuild(page, newBuild);
}
