/** Parses and interprets the stored sync status, without having to load the rest of sync. */
import { parseJsonOrNull } from '#base/parse-json.ts';
import type { SyncFailure, SyncProblem, SyncStatus } from './sync-service.ts';

/** Transient problems resolve themselves, so sync keeps retrying with backoff for as long as they last. */
export const isTransientProblem = ({ kind }: SyncProblem): boolean =>
  ['unreachable', 'no-cors', 'busy', 'rate-limit', 'daily-cap', 'no-worker'].includes(kind);

/**
 * These problems aren't rejections by the server. The device detects them itself, from its own state or the remote's
 * contents.
 */
const LOCALLY_DETECTED_KINDS: readonly SyncProblem['kind'][] = [
  'offline',
  'insecure',
  'device',
  'too-many-images',
  'too-many-events',
  'public-repository',
  'wrong-key',
  'other-course',
];

/**
 * Returns true if the server rejected a sync, but no second sync has confirmed that yet. The remote passed a connection
 * test when sync was turned on, and servers occasionally reject a valid request, so the learner isn't asked to fix
 * anything yet.
 */
export const isUnconfirmedFailure = ({ problem, isRepeated }: SyncFailure): boolean =>
  !isRepeated && !isTransientProblem(problem) && !LOCALLY_DETECTED_KINDS.includes(problem.kind);

export const mayBeTransient = (failure: SyncFailure): boolean =>
  isTransientProblem(failure.problem) || isUnconfirmedFailure(failure);

export const needsNewToken = (failure: SyncFailure | undefined): boolean =>
  failure?.problem.kind === 'bad-token' && !isUnconfirmedFailure(failure);

/** A problem that's usually transient needs the learner's attention once it has lasted for three days. */
const TRANSIENT_GRACE_PERIOD_MS = 3 * 86_400_000;

/** Returns true if some progress can't be synced until the learner does something. */
export function syncNeedsAttention({ failed, worked }: SyncStatus): boolean {
  // The last sync succeeded, but it may have skipped files from a newer version or encrypted with another key.
  if (!failed) return worked?.troubles.some(({ trouble }) => ['newer-format', 'other-key'].includes(trouble)) ?? false;
  const { problem, at: lastFailedAt, since: failingSince = lastFailedAt } = failed;
  if (problem.kind === 'offline') return false;
  return mayBeTransient(failed) ? lastFailedAt - failingSince >= TRANSIENT_GRACE_PERIOD_MS : true;
}

/** Returns an empty status if the text is missing or isn't valid JSON. The fields aren't validated. */
export const parseSyncStatus = (text: string | null): SyncStatus => ({
  ...(parseJsonOrNull(text) as SyncStatus | null),
});
