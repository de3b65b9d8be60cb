/**
 * The merge marks, in the log's metadata record (`LogHead`), hold the highest sequence number (seq) of each device's
 * events. They let a merge recognise new events without searching the log. They also count the merges, so that one
 * merge can tell if another has happened in the meantime.
 */
import type { LogEvent } from '#study/progress/log/event.ts';
import type { LogHead, MergeMarks } from '#device/storage/database/schema.ts';

/**
 * The head is read each time the learner grades a card, so it has to stay small. With more devices than this, we drop
 * the sequence numbers, and every merge searches the log.
 */
const MAX_MARKED_DEVICES = 200;

/** Returns true if the head alone proves that none of these events are in the log. False means that we can't tell. */
export function areAllEventsNew({ device: thisDevice, merges }: LogHead, events: readonly LogEvent[]): boolean {
  if (!merges?.lastSeqs) return false;
  const lastSeqs = new Map(merges.lastSeqs);
  // Appending doesn't update the marks, so they prove nothing about this device's own events.
  return events.every(({ device, seq }) => device !== thisDevice && seq > (lastSeqs.get(device) ?? 0));
}

/**
 * Returns the marks after a merge. `events` must include each device's latest event, unless the existing marks already
 * cover it. Otherwise a mark ends up too low, and a duplicate looks new. So pass the whole log, each device's last
 * event, or just the added events if they passed `areAllEventsNew`.
 */
export function updateMergeMarks({ merges }: LogHead, events: readonly LogEvent[]): MergeMarks {
  const lastSeqs = new Map(merges?.lastSeqs);
  for (const { device, seq } of events) lastSeqs.set(device, Math.max(seq, lastSeqs.get(device) ?? 0));
  return { count: (merges?.count ?? 0) + 1, lastSeqs: lastSeqs.size > MAX_MARKED_DEVICES ? null : [...lastSeqs] };
}
