/** Decides how long sync waits after a failure. No failure stops it permanently. */
import { DAY_MS } from '#study/scheduling/study-day.ts';
import type { SyncFailure, SyncProblem } from './sync-service.ts';
import { mayBeTransient, needsNewToken } from './sync-status.ts';

const FIRST_RETRY_MS = 30_000;
const MAX_RETRY_MS = 30 * 60_000;

/**
 * Returns true if `problem` confirms the previous failure by being of the same kind. An automatic sync only counts as
 * confirmation after `FIRST_RETRY_MS`, because two of them can start within a second, such as when a page opens and the
 * learner goes to Today. There's no such delay if the previous failure was already confirmed.
 */
export function isRepeatedFailure(
  lastFailure: SyncFailure | undefined,
  problem: SyncProblem,
  nowMs: number,
  isManual: boolean,
): boolean {
  if (lastFailure?.problem.kind !== problem.kind) return false;
  return isManual || lastFailure.isRepeated === true || Math.abs(nowMs - lastFailure.at) >= FIRST_RETRY_MS;
}

/**
 * Returns the delay before the retry timer fires: exponential backoff if the problem may go away by itself, and
 * otherwise a day. Another trigger may start a sync sooner.
 */
export function computeRetryDelayMs(failure: SyncFailure, previousFailureCount: number): number {
  // The device's own storage can recover at any time, although the learner is told about its failure at once.
  if (!mayBeTransient(failure) && failure.problem.kind !== 'device') return DAY_MS;
  const backoffMs = Math.min(MAX_RETRY_MS, FIRST_RETRY_MS * 2 ** previousFailureCount);
  return Math.max(backoffMs, getRemainingCooldownMs(failure, failure.at, false));
}

/**
 * Returns how long to wait before a sync may start. Zero or less means no wait.
 * - A rate limit applies to every sync.
 * - A confirmed bad token blocks automatic syncs for a day, because GitHub locks an account after many such requests.
 * - If the clock has been set back to before the failure, the elapsed time is unknown, so there's no wait.
 */
export function getRemainingCooldownMs(failure: SyncFailure | undefined, nowMs: number, isManual: boolean): number {
  if (failure === undefined || nowMs < failure.at) return 0;
  if (failure.problem.kind === 'rate-limit') return failure.at + failure.problem.waitMs - nowMs;
  return needsNewToken(failure) && !isManual ? failure.at + DAY_MS - nowMs : 0;
}
