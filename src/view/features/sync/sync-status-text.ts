import { formatDateTime } from '#view/features/backup/backup-messages.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import type { SyncProblem, SyncState } from '#device/services/sync/sync-service.ts';
import { isUnconfirmedFailure } from '#device/services/sync/sync-status.ts';

export const formatLastSync = ({ worked }: SyncState, now: Instant): string =>
  worked ? `Synced ${formatDateTime(worked.at, now)}` : 'Not synced yet';

const reasons: Partial<Record<SyncProblem['kind'], string>> = {
  offline: 'offline now',
  unreachable: 'no connection now',
  'no-cors': 'will try again',
  busy: 'will try again',
  'rate-limit': 'will try again',
  'daily-cap': 'will try again',
  'bad-token': 'needs a new token',
};

/** The line on Today. It does not change while a sync runs, so that nothing flickers there. */
export function formatSyncStatus(state: SyncState, now: Instant): string {
  const { failed, worked } = state;
  if (failed && isUnconfirmedFailure(failed)) return `${formatLastSync(state, now)} · will try again`;
  const hasTrouble = failed !== undefined || (worked?.troubles.length ?? 0) > 0 || !!worked?.images?.tooLarge;
  const reason = (failed && reasons[failed.problem.kind]) ?? 'needs your attention';
  return formatLastSync(state, now) + (hasTrouble ? ` · ${reason}` : '');
}
