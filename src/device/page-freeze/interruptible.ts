/**
 * When the learner navigates away, the browser may freeze the page. Reads and pending saves are
 * retried when the page resumes. A deletion or an import mustn't be, because the learner may have changed the log on
 * another page in the meantime.
 */
import { failed, type Result } from '#base/result.ts';
import { onFreeze } from './freeze-events.ts';

/** The running actions that have been interrupted by a page freeze. */
const interruptedActions = new Set<symbol>();

/**
 * Runs an action that mustn't continue once its page has been frozen. From the freeze until the action ends, every
 * write to the log or the image store is rejected, so the action's steps don't need their own checks. If the action
 * then fails, the error is `interrupted`. Anything already written isn't rolled back.
 */
export async function runInterruptibleAction<Value, ExpectedError>(
  action: () => Promise<Result<Value, ExpectedError>>,
): Promise<Result<Value, ExpectedError | { readonly kind: 'interrupted' }>> {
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

/** Returns true if the page has been frozen during an interruptible action that's still running. */
export const isInterrupted = (): boolean => interruptedActions.size > 0;

/** Call this right before a write. It throws if an interrupted action is still running. */
export function throwIfInterrupted(): void {
  if (isInterrupted()) throw new DOMException('The page was left.', 'AbortError');
}
