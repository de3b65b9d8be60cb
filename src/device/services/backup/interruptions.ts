/**
 * Tracks imports and restores, so that the next time the app starts, it can tell the learner if one was interrupted.
 */
import { signal } from '@preact/signals';
import type { Result } from '#base/result.ts';
import { storageName } from '#device/services/browser/storage-names.ts';
import type { ImageStore } from '#device/storage/images/image-store.ts';
import { runInterruptibleAction, isInterrupted } from '#device/page-freeze/interruptible.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import {
  clearUnfinishedWork,
  saveUnfinishedWork,
  readUnfinishedWork,
  type UnfinishedWork,
} from '#device/storage/side-databases/unfinished-work.ts';

export interface Interruption extends UnfinishedWork {
  /** How many of the images in `imageIds` aren't on this device. */
  readonly missingImages: number;
}

/** Set by `detectInterruption`, and cleared when the learner dismisses the notice or tries again. */
export const interruption = signal<Interruption | null>(null);

/**
 * Failing to save or read the tracking record doesn't stop the work, which will report the same storage error itself.
 */
const ignoreError = (): undefined => undefined;

/**
 * Runs an import or restore, and leaves a record of `work` behind if the page is closed or frozen before it finishes.
 */
export function withInterruptionTracking<Value, ExpectedError>(
  work: UnfinishedWork,
  run: () => Promise<Result<Value, ExpectedError>>,
): Promise<Result<Value, ExpectedError | StorageError>> {
  return runInterruptibleAction(() =>
    withLock('shared', async () => {
      await saveUnfinishedWork(storageName('workDatabase'), work).catch(ignoreError);
      interruption.value = null;
      const result = await run();
      // Keep the record only if the work failed because the page was frozen.
      if (result.ok || !isInterrupted()) await clearInterruption();
      return result;
    }),
  );
}

/**
 * Sets `interruption` if an import or restore has left its record behind. Waits for any work that's still running in
 * another tab first, so that it isn't mistaken for interrupted work.
 */
export function detectInterruption(images: ImageStore): Promise<void> {
  return withLock('exclusive', async () => {
    const work = await readUnfinishedWork(storageName('workDatabase')).catch(ignoreError);
    if (work === undefined) return clearInterruption();
    const sizes = await images.sizes();
    const missingImages = sizes.ok ? work.imageIds.filter((id) => !sizes.value.has(id)).length : 0;
    interruption.value = { ...work, missingImages };
  });
}

/** Calls `run` once no tab is running an import, a restore or a deletion. None can start until it has finished. */
export const withoutRunningWork = <Value>(run: () => Promise<Value>): Promise<Value> => withLock('exclusive', run);

export async function clearInterruption(): Promise<void> {
  interruption.value = null;
  await clearUnfinishedWork(storageName('workDatabase')).catch(ignoreError);
}

/**
 * Running work holds this lock in shared mode, and `detectInterruption` takes it exclusively. If locks are unavailable,
 * as they are over plain HTTP or when the browser blocks storage, `run` goes ahead without it.
 */
async function withLock<Value>(mode: LockMode, run: () => Promise<Value>): Promise<Value> {
  const locks = globalThis.navigator?.locks;
  const canUseLocks = await locks?.query().catch(ignoreError);
  if (!canUseLocks) return run();
  let runPromise: Promise<Value> | undefined;
  try {
    return await locks.request(storageName('workDatabase'), { mode }, () => (runPromise = run()));
  } catch (error) {
    // WebKit takes the lock away from a frozen page, but the work still reports its result if the page resumes.
    if (runPromise) return runPromise;
    throw error;
  }
}
