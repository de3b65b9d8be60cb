/** Extends the app's `test` with a storage to sync through and with further devices, which end with the test. */
import type { Page } from '@playwright/test';
import { serve } from '#build/serve.mjs';
import { encodeSyncCode, generateSyncKey } from '#device/services/sync/sync-code.ts';
import { isGitHistoryMissing, ensureCommitSite } from '#tests/support/other-commits.ts';
import { startFakeGitHub, type FakeGitHub } from '#tests/support/sync/fake-github.ts';
import { test as base } from './app-test.ts';

interface Fixtures {
  readonly github: FakeGitHub;
  /** Pairs a device with a new storage on `github`. */
  readonly code: string;
  /** A device with the real clock, which runs this version or a release. Without that release, the test is skipped. */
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
    const opened: { readonly close: () => Promise<void> }[] = [];
    await use(async (release) => {
      testInfo.skip(release !== undefined && isGitHistoryMissing(release), `The history does not have ${release}.`);
      const old = release === undefined ? undefined : await serve({ root: ensureCommitSite(release) });
      const context = await browser.newContext({ baseURL: (old ?? site).url });
      opened.push(context, ...(old ? [old] : []));
      return context.newPage();
    });
    await Promise.all(opened.map((each) => each.close()));
  },
});
