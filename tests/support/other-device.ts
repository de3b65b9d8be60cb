import type { EventBody } from '#study/progress/log/event.ts';
import type { Clock } from '#device/services/browser/clock.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { createMemoryStore } from './memory-store.ts';
import { unwrapValue } from './stores.ts';

/** Returns the text of a backup from another of the learner's devices, whose log contains these events. */
export async function createOtherDeviceBackup(clock: Clock, eventBodies: readonly EventBody[]): Promise<string> {
  let tokenCount = 0;
  // The store calls this function whenever it needs a unique token.
  const progress = createMemoryStore(() => `other${++tokenCount}`);
  await unwrapValue(progress.append(eventBodies, clock.now()));
  return (await unwrapValue(createBackupService({ progress, clock }).exportBackup())).text;
}
