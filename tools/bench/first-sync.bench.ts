/**
 * Measures sending a whole log when sync is turned on, and receiving it on a new device. The remote is the fake GitHub,
 * whose base64 encoding makes it the most expensive kind.
 */
import type { Page } from '@playwright/test';
import { assert } from '#base/assert.ts';
import { toAccessFields } from '#optional/sync/services/access-fields.ts';
import { revealSyncCode } from '#tests/e2e/support/syncing.ts';
import { type FakeGitHub, startFakeGitHub } from '#tests/optional/sync/support/fake-github.ts';
import { openApp, restoreBackup, waitForSnapshot } from '#tests/support/browser.ts';
import type { BenchContext } from './bench-run.ts';
import { measureBulkOperations, measureUntilText, withEmptyApp } from './bulk-operations.ts';
import { createBenchLogs } from './logs.ts';
import type { BenchResult } from './measure.ts';

export async function* benchFirstSync(bench: BenchContext): AsyncIterable<BenchResult> {
  const github = await startFakeGitHub();
  try {
    for (const log of await createBenchLogs(bench, [1, 10])) {
      yield* await measureBulkOperations(bench, {
        input: log.name,
        write: 'receiving them on a new device',
        goal: 1.5,
        run: async (page, url) => {
          const { code, sendMs } = await withEmptyApp(bench, (sender) => sendLog(sender, url, log.backup, github));
          await openApp(page, `${url}you/sync/`);
          await page.getByLabel('Or paste the code').fill(code);
          return { writeMs: await measureSync(page, 'Join'), others: { 'sending them': sendMs } };
        },
      });
    }
  } finally {
    await github.stop();
  }
}

async function sendLog(
  page: Page,
  url: string,
  backup: string,
  github: FakeGitHub,
): Promise<{ readonly code: string; readonly sendMs: number }> {
  await restoreBackup(page, url, backup);
  await waitForSnapshot(page);
  await openApp(page, `${url}you/sync/`);
  const { access } = await github.newStorage();
  assert(access.kind === 'github', 'the fake is a GitHub');
  await page.getByRole('radio', { name: 'GitHub repository' }).check();
  await page.getByLabel('Repository', { exact: true }).fill(toAccessFields(access).address);
  await page.getByLabel('Token', { exact: true }).fill(access.token);
  const sendMs = await measureSync(page, 'Test and enable');
  return { code: await revealSyncCode(page), sendMs };
}

const measureSync = (page: Page, name: string): Promise<number> =>
  measureUntilText(page, 'Synced', () => page.getByRole('button', { name, exact: true }).click());
