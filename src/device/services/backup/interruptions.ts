/** Lets the next start tell the learner that an import or a restore was cut off. */
import { signal } from '@preact/signals';
import type { Result } from '#base/result.ts';
import { storageName } from '#device/services/device/storage-names.ts';
import type { ImageStore } from '#device/services/images/image-service.ts';
import { runInterruptibleAction, isInterrupted } from '#device/storage/interruptible.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import {
  clearUnfinishedWork,
  saveUnfinishedWork,
  readUnfinishedWork,
  type UnfinishedWork,
} from '#device/storage/unfinished-work.ts';

export interface Interruption extends UnfinishedWork {
  /** How many of its pictures this device does not have. */
  readonly missingImages: number;
}

/** What `findInterruption` has found, until the learner dismisses it or tries again. */
export const interruption = signal<Interruption | null>(null);

/** The work goes on without its note if the storage refuses that, because the work then reports the same error itself. */
const withoutNote = (): undefined => undefined;

/** Runs the work, and leaves a note if the page is closed or frozen before the work ends. */
export function withInterruptionTracking<Value, ExpectedError>(
  work: UnfinishedWork,
  run: () => Promise<Result<Value, ExpectedError>>,
): Promise<Result<Value, ExpectedError | StorageError>> {
  return runInterruptibleAction(() =>
    withLock('shared', async () => {
      await saveUnfinishedWork(storageName('workDatabase'), work).catch(withoutNote);
      interruption.value = null;
      const result = await run();
      if (result.ok || !isInterrupted()) await clearInterruption();
      return result;
    }),
  );
}

/** Waits for work that is still running in another tab, so that it is not taken for an interrupted one. */
export function detectInterruption(images: ImageStore): Promise<void> {
  return withLock('exclusive', async () => {
    const work = await readUnfinishedWork(storageName('workDatabase')).catch(withoutNote);
    if (work === undefined) return clearInterruption();
    const sizes = await images.sizes();
    const missingImages = sizes.ok ? work.imageIds.filter((id) => !sizes.value.has(id)).length : 0;
    interruption.value = { ...work, missingImages };
  });
}

export async function clearInterruption(): Promise<void> {
  interruption.value = null;
  await clearUnfinishedWork(storageName('workDatabase')).catch(withoutNote);
}

/** A page that came over plain HTTP has no locks, and a browser that denies storage refuses them. */
async function withLock<Value>(mode: LockMode, run: () => Promise<Value>): Promise<Value> {
  const locks = globalThis.navigator?.locks;
  const isAllowed = await locks?.query().catch(withoutNote);
  if (!isAllowed) return run();
  let running: Promise<Value> | undefined;
  try {
    return await locks.request(storageName('workDatabase'), { mode }, () => (running = run()));
  } catch (error) {
    // WebKit takes the lock from a page that it freezes, but the work still reports its result if the page comes back.
    if (running) return running;
    throw error;
  }
}
