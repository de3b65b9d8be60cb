import { onFreeze, waitForPageResume } from '#device/page-freeze/freeze-events.ts';
import { isInterrupted } from '#device/page-freeze/interruptible.ts';

/**
 * Wraps a call to a worker that opens a database. If the page is frozen, the worker would freeze too while holding its
 * locks, so we abort the call and repeat it when the page resumes. Inside `runInterruptibleAction`, or once `signal`
 * has aborted, this resolves with `null` instead.
 */
export async function restartIfFrozen<Answer>(
  call: (signal: AbortSignal) => Promise<Answer | null>,
  signal?: AbortSignal,
): Promise<Answer | null> {
  for (;;) {
    if (isInterrupted() || signal?.aborted) return null;
    const controller = new AbortController();
    signal?.addEventListener('abort', () => controller.abort());
    const unsubscribe = onFreeze(() => controller.abort());
    const answer = await call(controller.signal).finally(unsubscribe);
    if (answer !== null || !controller.signal.aborted) return answer;
    await waitForPageResume();
  }
}
