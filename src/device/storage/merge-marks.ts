/** Notes how far the log has got with the events of each device, so that a merge recognises new ones without a search. */
import type { LogEvent } from '#study/progress/log/event.ts';
import type { LogHead, MergeMarks } from './schema.ts';

/** The head is read at every grade, so it must stay small. A log of more devices is searched at every merge. */
const MOST_MARKED_DEVICES = 200;

/** Whether the head shows that the log has none of these events. */
export function areAllEventsNew({ device: own, merges }: LogHead, events: readonly LogEvent[]): boolean {
  if (!merges?.lastSeqs) return false;
  const lastSeqs = new Map(merges.lastSeqs);
  return events.every(({ device, seq }) => device !== own && seq > (lastSeqs.get(device) ?? 0));
}

/** The marks after a merge. `events` are the whole log, or only the added events if `areAllNew` was true of them. */
export function updateMergeMarks({ merges }: LogHead, events: readonly LogEvent[]): MergeMarks {
  const lastSeqs = new Map(merges?.lastSeqs);
  for (const { device, seq } of events) lastSeqs.set(device, Math.max(seq, lastSeqs.get(device) ?? 0));
  return { count: (merges?.count ?? 0) + 1, lastSeqs: lastSeqs.size > MOST_MARKED_DEVICES ? null : [...lastSeqs] };
}
