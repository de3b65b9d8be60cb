/** Extends the app's `test` with fixtures for a sync storage and extra devices, which are closed when the test ends. */
import type { Page } from '@playwright/test';
import { serve } from '#build/serve.mjs';
import { encodeSyncCode, generateSyncKey } from '#device/services/sync/sync-code.ts';
import { isGitHistoryMissing, ensureCommitSite } from '#tests/support/other-commits.ts';
import { startFakeGitHub, type FakeGitHub } from '#tests/support/sync/fake-github.ts';
import { test as base } from './app-test.ts';

interface Fixtures {
  readonly github: FakeGitHub;
  /** A sync code that pairs a device with a new storage on `github`. */
  readonly code: string;
  /**
   * Opens another device, which uses the real clock and runs either this version or the given release. Skips the test
   * if that release isn't in the Git history.
   */
  readonly newDevice: (release?: string) => Promise<Page>;
}

export const test = base.extend<Fixtures>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of what a fixture needs from here
  github: async ({}, use) => {
    const github = await startFakeGitHub();
    await use(github);
    await github.stop();
  },
  code: async ({ github }, use) =>
    use(encodeSyncCode({ access: (await github.newStorage()).access, key: generateSyncKey() })),
  newDevice: async ({ browser, site }, use, testInfo) => {
    const resources: { readonly close: () => Promise<void> }[] = [];
    await use(async (release) => {
      testInfo.skip(release !== undefined && isGitHistoryMissing(release), `The history does not have ${release}.`);
      const releaseSite = release === undefined ? undefined : await serve({ root: ensureCommitSite(release) });
      const context = await browser.newContext({ baseURL: (releaseSite ?? site).url });
      resources.push(context, ...(releaseSite ? [releaseSite] : []));
      return context.newPage();
    });
    await Promise.all(resources.map((resource) => resource.close()));
  },
});
