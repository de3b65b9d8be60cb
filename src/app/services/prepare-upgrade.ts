import { readFirstPaint } from '#device/services/browser/first-paint.ts';
import { storageName } from '#device/services/browser/storage-names.ts';
import { upgradeSnapshot } from './owed-snapshot.ts';
import { recogniseVeteran } from './returning-learner.ts';

/** Runs while an older database is still unchanged. Its snapshot only holds up the start if the log is rewritten. */
export async function prepareUpgrade(rewritesLog: boolean): Promise<void> {
  upgradeSnapshot.isOwed = !rewritesLog;
  if (!readFirstPaint().isReturning) {
    const { readAnyVersion } = await import('#device/storage/database/any-version.ts');
    const head = await readAnyVersion(storageName('database'), (connection) => connection.get('meta', 'head'));
    if (head) recogniseVeteran(head);
  }
  if (rewritesLog) await (await import('#device/services/snapshots/upgrade-snapshot.ts')).snapshotBeforeUpgrade();
}
