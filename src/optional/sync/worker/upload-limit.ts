/**
 * Remembers the remote's upload size limit between syncs. A bad connection can look like a limit, and a real limit can
 * be raised, so later syncs only apply a limit once two syncs have hit it, and then only for a day.
 */
import type { KnownFile } from './sync-types.ts';

/** The name of a special entry in `knownBundles`. Its `version` is the size of the last rejected bundle, in bytes. */
export const UPLOAD_LIMIT_ENTRY_NAME = 'refused';

const LIMIT_LIFETIME_MS = 86_400_000;
/** Longer than the limit's lifetime, so that the daily retry can renew a real limit in a single sync. */
const CONFIRMATION_WINDOW_MS = 2 * LIMIT_LIFETIME_MS;

/** Returns true if an earlier sync's upload was rejected recently enough for another rejection to confirm the limit. */
export const wasUploadRecentlyRejected = (entry: KnownFile | undefined, nowMs: number): boolean =>
  wasRejectedWithin(entry, CONFIRMATION_WINDOW_MS, nowMs);

export const isUploadLimitActive = (entry: KnownFile, nowMs: number): boolean =>
  entry.refusal?.isRepeated === true && wasRejectedWithin(entry, LIMIT_LIFETIME_MS, nowMs);

/** Returns false for an entry without a time, and for one dated in the future by a wrong clock. */
function wasRejectedWithin(entry: KnownFile | undefined, windowMs: number, nowMs: number): boolean {
  const rejectedAt = entry?.refusal?.at;
  return rejectedAt !== undefined && rejectedAt <= nowMs && nowMs < rejectedAt + windowMs;
}
