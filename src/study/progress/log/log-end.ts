/** What a device must know about the end of its log, so that the next events it writes sort after all others. */
import type { Instant } from '#study/scheduling/study-day.ts';
import type { EventBody, LogEvent, ProgressEvent } from './event.ts';
import { MAX_LOG_EVENTS } from './log-limits.ts';
import { type ClockCorrection, formatEventId, getMaxTick, computeNextTick } from './event-order.ts';

export interface LogEnd {
  /**
   * The device id, which is random. It belongs to the log, so a device whose log was deleted gets a new one. A restore
   * never copies it, so that two devices never give events the same id.
   */
  readonly device: string;
  readonly nextSeq: number;
  /** The smallest tick that sorts after all events of the log. */
  readonly nextTick: number;
}

/**
 * The most devices that one `clockCorrected` event names, so that it does not get longer than an event may be. No
 * learner has nearly as many devices.
 */
const MOST_DEVICES_SEEN = 1000;

/**
 * Whether the log is more than a day ahead of the clock. If so, the clock was wrong earlier or is wrong now. We cannot
 * tell which, but in both cases the events that are written now happened last.
 */
export function isAheadOfClock({ nextTick }: LogEnd, at: number, eventsToWrite: number): boolean {
  return nextTick + eventsToWrite - 1 > getMaxTick(at);
}

/**
 * Makes the events that correct the clock. `ahead` are the events of the log whose tick is later than the clock's time.
 */
export function buildClockCorrectionEvents(
  ahead: Iterable<{ readonly device: string; readonly seq: number }>,
): readonly Extract<EventBody, { kind: 'clockCorrected' }>[] {
  const lastSeq = new Map<string, number>();
  for (const { device, seq } of ahead) lastSeq.set(device, Math.max(seq, lastSeq.get(device) ?? 0));
  const seen = Array.from(lastSeq, ([device, seq]) => ({ device, seq }));
  return Array.from({ length: Math.ceil(seen.length / MOST_DEVICES_SEEN) }, (_, index) => ({
    kind: 'clockCorrected',
    seen: seen.slice(index * MOST_DEVICES_SEEN, (index + 1) * MOST_DEVICES_SEEN),
  }));
}

/** Returns the events as the log will store them, corrections first, and the end of the log after them. */
export function stampEvents(
  { device, nextSeq, nextTick }: LogEnd,
  corrections: readonly EventBody[],
  bodies: readonly EventBody[],
  { at, offset }: Instant,
  nonce: string,
): { readonly events: readonly ProgressEvent[]; readonly end: LogEnd } {
  const firstTick = corrections.length > 0 ? at + 1 : Math.max(at, nextTick);
  const events = [...corrections, ...bodies].map((body, index) => {
    const seq = nextSeq + index;
    const tick = index < corrections.length ? at : firstTick + index - corrections.length;
    return { id: formatEventId({ device, seq, nonce }), device, seq, at, offset, tick, ...body };
  });
  return { events, end: { device, nextSeq: nextSeq + events.length, nextTick: firstTick + bodies.length } };
}

/**
 * The end of a log after other logs were merged into it. `corrections` are all clock corrections of the merged log.
 *
 * The next seq is larger than any that the events and corrections mention for this device, so that none of them can
 * refer to an event that the device has yet to write. If a forged file mentions a seq that no device ever reaches, the
 * device takes a new id instead.
 */
export function computeLogEndAfterMerge(
  end: LogEnd,
  merged: readonly LogEvent[],
  corrections: readonly ClockCorrection[],
  newToken: () => string,
): LogEnd {
  const nextTick = Math.max(end.nextTick, computeNextTick(merged, corrections));
  let lastSeq = end.nextSeq - 1;
  for (const { device, seq } of merged) if (device === end.device) lastSeq = Math.max(lastSeq, seq);
  for (const { seen } of corrections) lastSeq = Math.max(lastSeq, seen.get(end.device) ?? 0);
  if (lastSeq >= end.nextSeq && lastSeq > MAX_LOG_EVENTS) return { device: newToken(), nextSeq: 1, nextTick };
  return { device: end.device, nextSeq: lastSeq + 1, nextTick };
}
