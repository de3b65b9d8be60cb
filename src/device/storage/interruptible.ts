/**
 * Reads and journal entries are repeated when a frozen page comes back, but a deletion or an import must not be, because
 * the learner may have changed the log on another page in the meantime.
 */
import { failed, type Result } from '#base/result.ts';
import { onFreeze } from './frozen-page.ts';
import type { StorageError } from './progress-store.ts';

/** The running actions whose page has been frozen since they started. */
const interrupted = new Set<symbol>();

/**
 * Runs an action that must not continue once its page has been frozen. From then until the action ends, storage rejects
 * every write, so the action's steps don't need checks of their own. What it had already written stays.
 */
export async function runInterruptibleAction<Value, ExpectedError>(
  action: () => Promise<Result<Value, ExpectedError>>,
): Promise<Result<Value, ExpectedError | StorageError>> {
  const id = Symbol();
  const stop = onFreeze(() => interrupted.add(id));
  try {
    const result = await action();
    if (result.ok || !isInterrupted()) return result;
  } catch (error) {
    // Leaving a page also cancels the downloads of its code.
    if (!isInterrupted()) throw error;
  } finally {
    stop();
    interrupted.delete(id);
  }
  return failed({ kind: 'interrupted' });
}

export const isInterrupted = (): boolean => interrupted.size > 0;

/** Call this right before a write. */
export function throwIfInterrupted(): void {
  if (isInterrupted()) throw new DOMException('The page was left.', 'AbortError');
}
