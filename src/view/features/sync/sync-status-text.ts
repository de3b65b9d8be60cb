import { formatDateTime } from '#view/features/backup/backup-messages.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import type { SyncProblem, SyncState } from '#device/services/sync/sync-service.ts';
import { isUnconfirmedFailure } from '#device/services/sync/sync-status.ts';

export const formatLastSync = ({ worked }: SyncState, now: Instant): string =>
  worked ? `Synced ${formatDateTime(worked.at, now)}` : 'Not synced yet';

const problemLabels: Partial<Record<SyncProblem['kind'], string>> = {
  offline: 'offline now',
  unreachable: 'no connection now',
  'no-cors': 'will try again',
  busy: 'will try again',
  'rate-limit': 'will try again',
  'daily-cap': 'will try again',
  'bad-token': 'needs a new token',
};

/** The status line on Today. It doesn't change while a sync is running, to avoid flicker. */
export function formatSyncStatus(state: SyncState, now: Instant): string {
  const { failed, worked } = state;
  if (failed && isUnconfirmedFailure(failed)) return `${formatLastSync(state, now)} · will try again`;
  const hasProblem = failed !== undefined || (worked?.troubles.length ?? 0) > 0 || !!worked?.images?.tooLarge;
  const reason = (failed && problemLabels[failed.problem.kind]) ?? 'needs your attention';
  return formatLastSync(state, now) + (hasProblem ? ` · ${reason}` : '');
}
