/** Reads how sync has gone, without loading the code that syncs. */
import type { SyncFailure, SyncProblem, SyncStatus } from './sync-service.ts';

/** These pass by themselves, so sync is soon tried again for as long as they last. */
export const isTransientProblem = ({ kind }: SyncProblem): boolean =>
  ['unreachable', 'no-cors', 'busy', 'rate-limit', 'daily-cap'].includes(kind);

/** These are no refusals. The device has found them out itself, from its own state or from what the storage holds. */
const findings: readonly SyncProblem['kind'][] = [
  'offline',
  'insecure',
  'device',
  'no-worker',
  'too-many-images',
  'too-many-events',
  'public-repository',
  'wrong-key',
];

/**
 * Whether the storage has refused only one sync in this way. It has worked before, because sync is switched on only after
 * a test, and servers now and then refuse a good request. So the learner is not yet asked to repair anything.
 */
export const isUnconfirmedFailure = ({ problem, isRepeated }: SyncFailure): boolean =>
  !isRepeated && !isTransientProblem(problem) && !findings.includes(problem.kind);

export const needsNewToken = (failure: SyncFailure | undefined): boolean =>
  failure?.problem.kind === 'bad-token' && !isUnconfirmedFailure(failure);

/** What usually passes needs the learner too once it has lasted this long. */
const PATIENCE_MS = 3 * 86_400_000;

/** Whether progress stays behind until the learner does something. */
export function syncNeedsAttention({ failed, worked }: SyncStatus): boolean {
  if (!failed) return worked?.troubles.some(({ trouble }) => ['newer-format', 'other-key'].includes(trouble)) ?? false;
  const { problem, at, since = at } = failed;
  if (problem.kind === 'offline') return false;
  const mayPass = isTransientProblem(problem) || isUnconfirmedFailure(failed) || problem.kind === 'no-worker';
  return mayPass ? at - since >= PATIENCE_MS : true;
}

export function parseSyncStatus(text: string | null): SyncStatus {
  try {
    return { ...JSON.parse(text ?? '{}') };
  } catch {
    return {};
  }
}
