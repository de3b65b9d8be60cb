/** Extends the app's `test` with fixtures for a sync storage and extra devices, which are closed when the test ends. */
import type { Page } from '@playwright/test';
import { serve } from '#build/hosting/serve.mjs';
import { encodeSyncCode, generateSyncKey } from '#optional/sync/services/sync-code.ts';
import { isLastReleaseMissing } from '#tests/support/other-commits.ts';
import { startFakeGitHub, type FakeGitHub } from '#tests/optional/sync/support/fake-github.ts';
import { test as base } from './app-test.ts';
import type { SiteBuild } from './builds.ts';

interface Fixtures {
  readonly github: FakeGitHub;
  /** A sync code that pairs a device with a new storage on `github`. */
  readonly code: string;
  /**
   * Opens another device, which uses the real clock and runs this version unless it's given the last release's build.
   * Skips the test if that release isn't in the Git history.
   */
  readonly newDevice: (build?: SiteBuild) => Promise<Page>;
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
    await use(async (build) => {
      testInfo.skip(build !== undefined && isLastReleaseMissing(), 'The history does not have the last release.');
      const releaseSite = build && (await serve({ root: build.outDir }));
      const context = await browser.newContext({ baseURL: (releaseSite ?? site).url });
      resources.push(context, ...(releaseSite ? [releaseSite] : []));
      return context.newPage();
    });
    await Promise.all(resources.map((resource) => resource.close()));
  },
});
