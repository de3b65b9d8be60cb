/**
 * The merge marks, in the log's head, record the highest sequence number (seq) of each device's events. They let a
 * merge recognise new events without searching the log.
 */
import type { LogEvent } from '#study/progress/log/event.ts';
import type { LogHead, MergeMarks } from './schema.ts';

/**
 * The head is read for every grade, so it has to stay small. With more devices than this, every merge searches the log.
 */
const MAX_MARKED_DEVICES = 200;

/** Returns true if the head alone proves that none of these events are in the log. */
export function areAllEventsNew({ device: thisDevice, merges }: LogHead, events: readonly LogEvent[]): boolean {
  if (!merges?.lastSeqs) return false;
  const lastSeqs = new Map(merges.lastSeqs);
  // Appending doesn't update the marks, so they prove nothing about this device's own events.
  return events.every(({ device, seq }) => device !== thisDevice && seq > (lastSeqs.get(device) ?? 0));
}

/**
 * Returns the marks after a merge. `events` can be the whole log, each device's last event, or just the added events if
 * they passed `areAllEventsNew`.
 */
export function updateMergeMarks({ merges }: LogHead, events: readonly LogEvent[]): MergeMarks {
  const lastSeqs = new Map(merges?.lastSeqs);
  for (const { device, seq } of events) lastSeqs.set(device, Math.max(seq, lastSeqs.get(device) ?? 0));
  return { count: (merges?.count ?? 0) + 1, lastSeqs: lastSeqs.size > MAX_MARKED_DEVICES ? null : [...lastSeqs] };
}
