import { assert } from '#base/assert.ts';
import { restoreInWorker } from '#services/backup/worker-restore.ts';
import { writeBackup } from '#storage/backup-text.ts';
import { reviewHistory } from '../replay.bench.ts';

let file = '';

/** Creates a backup with this many reviews, for `restore`. */
export async function prepareBackup(reviews: number, cards: number): Promise<void> {
  file = writeBackup(reviewHistory(reviews, cards), 'bench', 0);
}

/** Restores the backup into an empty log, in the same way as the app. */
export async function restore(): Promise<void> {
  const restored = await restoreInWorker({ file, database: 'restored', channel: 'restored' }, () => {});
  assert(restored?.ok === true && restored.value.added > 0, 'the backup is restored');
}
