/**
 * What a device remembers about the storage's limit on uploads. A bad connection can look like such a limit, and a real
 * one can be raised, so it holds only once two syncs have met it, and then only for a day.
 */
import type { KnownFile } from './sync-types.ts';

/** Among the known bundles, this note has the size of the last refused bundle as its version. */
export const UPLOAD_LIMIT_NOTE = 'refused';

const HOLDS_MS = 86_400_000;
/** This is longer, so that the daily attempt renews a real limit in one sync. */
const CONFIRMS_MS = 2 * HOLDS_MS;

/** Whether an earlier sync has been refused so recently that another refusal confirms it. */
export const wasUploadRecentlyRejected = (note: KnownFile | undefined, nowMs: number): boolean =>
  isYounger(note, CONFIRMS_MS, nowMs);

export const isUploadLimitActive = (note: KnownFile, nowMs: number): boolean =>
  note.refusal?.isRepeated === true && isYounger(note, HOLDS_MS, nowMs);

/** The note of an earlier release has no time, and one from the future was written under a wrong clock. */
function isYounger(note: KnownFile | undefined, ageMs: number, nowMs: number): boolean {
  const at = note?.refusal?.at;
  return at !== undefined && at <= nowMs && nowMs < at + ageMs;
}
