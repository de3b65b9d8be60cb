/** How long sync pauses after it has failed. No failure ends it for good. */
import { DAY_MS } from '#study/scheduling/study-day.ts';
import type { SyncFailure, SyncProblem } from './sync-service.ts';
import { isTransientProblem, isUnconfirmedFailure, needsNewToken } from './sync-status.ts';

const FIRST_RETRY_MS = 30_000;
const LONGEST_RETRY_MS = 30 * 60_000;

/**
 * Whether a problem confirms the failure before it. Two syncs can start by themselves within a second, as when a page
 * opens and the learner goes to Today, and that is too soon to tell whether a refusal lasts.
 */
export function isRepeatedFailure(
  last: SyncFailure | undefined,
  problem: SyncProblem,
  nowMs: number,
  isAsked: boolean,
): boolean {
  if (last?.problem.kind !== problem.kind) return false;
  return isAsked || last.isRepeated === true || nowMs - last.at >= FIRST_RETRY_MS;
}

/** When a timer tries again, unless something else starts a sync before. `earlier` counts the failures before this one. */
export function computeRetryDelayMs(failure: SyncFailure, earlier: number): number {
  if (!isTransientProblem(failure.problem) && !isUnconfirmedFailure(failure)) return DAY_MS;
  const backoffMs = Math.min(LONGEST_RETRY_MS, FIRST_RETRY_MS * 2 ** earlier);
  return Math.max(backoffMs, getRemainingCooldownMs(failure, failure.at, false));
}

/**
 * How much longer no sync may begin. GitHub locks an account out after many requests with a bad token, so those are
 * repeated only daily, unless the learner asks. If the clock has been set back since, we cannot know, and try again.
 */
export function getRemainingCooldownMs(failure: SyncFailure | undefined, nowMs: number, isAsked: boolean): number {
  if (failure === undefined || nowMs < failure.at) return 0;
  if (failure.problem.kind === 'rate-limit') return failure.at + failure.problem.waitMs - nowMs;
  return needsNewToken(failure) && !isAsked ? failure.at + DAY_MS - nowMs : 0;
}
