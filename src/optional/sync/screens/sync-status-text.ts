import { formatDateTime } from '#view/features/formatting/format-date.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import type { SyncProblem, SyncState } from '#optional/sync/services/sync-service.ts';
import { isUnconfirmedFailure } from '#optional/sync/services/sync-status.ts';

export const formatLastSync = ({ worked: lastSuccess }: SyncState, now: Instant): string =>
  lastSuccess ? `Synced ${formatDateTime(lastSuccess.at, now)}` : 'Not synced yet';

const problemLabels: Partial<Record<SyncProblem['kind'], string>> = {
  offline: 'offline now',
  unreachable: 'no connection now',
  'no-cors': 'will try again',
  busy: 'will try again',
  'rate-limit': 'will try again',
  'daily-cap': 'will try again',
  'no-worker': 'will try again',
};

/**
 * Returns the last sync's time and any problem, as in "Not synced yet · offline now". It doesn't change while a sync is
 * running, to avoid flicker.
 */
export function formatSyncStatus(state: SyncState, now: Instant): string {
  const { failed: lastFailure, worked: lastSuccess } = state;
  if (lastFailure && isUnconfirmedFailure(lastFailure)) return `${formatLastSync(state, now)} · will try again`;
  const hasProblem =
    lastFailure !== undefined || (lastSuccess?.troubles.length ?? 0) > 0 || !!lastSuccess?.images?.tooLarge;
  const reason =
    lastFailure?.problem.kind === 'bad-token'
      ? `needs a new ${state.pairing?.access.kind === 's3' ? 'access key' : 'token'}`
      : ((lastFailure && problemLabels[lastFailure.problem.kind]) ?? 'needs your attention');
  return formatLastSync(state, now) + (hasProblem ? ` · ${reason}` : '');
}
