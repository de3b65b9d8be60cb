/**
 * Reads and journal entries are retried when a frozen page resumes. A deletion or an import mustn't be, because the
 * learner may have changed the log on another page in the meantime.
 */
import { failed, type Result } from '#base/result.ts';
import { onFreeze } from './frozen-page.ts';
import type { StorageError } from './progress-store.ts';

/** The running actions that have been interrupted by a page freeze. */
const interruptedActions = new Set<symbol>();

/**
 * Runs an action that mustn't continue once its page has been frozen. From the freeze until the action ends, storage
 * rejects every write, so the action's steps don't need their own checks. Anything already written isn't rolled back.
 */
export async function runInterruptibleAction<Value, ExpectedError>(
  action: () => Promise<Result<Value, ExpectedError>>,
): Promise<Result<Value, ExpectedError | StorageError>> {
  const actionId = Symbol();
  const unsubscribe = onFreeze(() => interruptedActions.add(actionId));
  try {
    const result = await action();
    if (result.ok || !isInterrupted()) return result;
  } catch (error) {
    // Leaving a page also cancels its code downloads, so an interrupted action may throw.
    if (!isInterrupted()) throw error;
  } finally {
    unsubscribe();
    interruptedActions.delete(actionId);
  }
  return failed({ kind: 'interrupted' });
}

export const isInterrupted = (): boolean => interruptedActions.size > 0;

/** Call this right before a write. */
export function throwIfInterrupted(): void {
  if (isInterrupted()) throw new DOMException('The page was left.', 'AbortError');
}
