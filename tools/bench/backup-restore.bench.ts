/** Measures restoring a backup in an empty app, and then saving one. */
import { openApp, waitForSnapshot } from '#tests/support/browser.ts';
import type { BenchContext } from './bench-run.ts';
import { chooseFile, measureBulkOperations, measureDownload, measureUntilText } from './bulk-operations.ts';
import { createBenchLogs } from './logs.ts';
import type { BenchResult } from './measure.ts';

export async function* benchBackupRestore(bench: BenchContext): AsyncIterable<BenchResult> {
  for (const log of await createBenchLogs(bench, [1, 10])) {
    yield* await measureBulkOperations(bench, {
      input: log.name,
      write: 'restoring a backup',
      goal: 2,
      run: async (page, url) => {
        await openApp(page, `${url}you/settings/`);
        await chooseFile(page, 'quorum.jsonl', Buffer.from(log.backup));
        const button = page.getByRole('dialog').getByRole('button', { name: 'Restore progress' });
        await button.waitFor();
        const writeMs = await measureUntilText(page, 'Progress restored', () => button.click());
        // Otherwise the snapshot that follows a restore would be counted as part of the backup.
        await waitForSnapshot(page);
        return { writeMs, others: { 'saving a backup': await measureDownload(page, ['Save a backup']) } };
      },
    });
  }
}
