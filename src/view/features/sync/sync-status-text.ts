import { dateAndTimeWords } from '#view/features/backup/backup-messages.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import type { SyncProblem, SyncState } from '#device/services/sync/sync-service.ts';
import { isUnconfirmed } from '#device/services/sync/sync-status.ts';

export const workedWords = ({ worked }: SyncState, now: Instant): string =>
  worked ? `Synced ${dateAndTimeWords(worked.at, now)}` : 'Not synced yet';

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
export function lineWords(state: SyncState, now: Instant): string {
  const { failed, worked } = state;
  if (failed && isUnconfirmed(failed)) return `${workedWords(state, now)} · will try again`;
  const hasTrouble = failed !== undefined || (worked?.troubles.length ?? 0) > 0 || !!worked?.images?.tooLarge;
  const reason = (failed && reasons[failed.problem.kind]) ?? 'needs your attention';
  return workedWords(state, now) + (hasTrouble ? ` · ${reason}` : '');
}
