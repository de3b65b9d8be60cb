/** Tracks the end of a device's log, so that the next events it writes sort after all the existing ones. */
import type { Instant } from '#study/scheduling/study-day.ts';
import type { EventBody, LogEvent, ProgressEvent } from './event.ts';
import { MAX_LOG_EVENTS } from './log-limits.ts';
import { type ClockCorrection, formatEventId, getMaxTick, computeNextTick } from './event-order.ts';

export interface LogEnd {
  /**
   * A random device ID. It's stored with the log, so a device gets a new ID if its log is deleted. A restore never
   * copies it, so two devices never give their events the same ID.
   */
  readonly device: string;
  readonly nextSeq: number;
  /** The smallest tick that sorts after every event in the log. */
  readonly nextTick: number;
}

/**
 * Keeps each `clockCorrected` event within the size limit for events. No real learner has anywhere near this many
 * devices.
 */
const MAX_DEVICES_PER_CORRECTION = 1000;

/**
 * Whether writing `eventCount` more events would put the log more than a day ahead of the clock. If so, the clock
 * either was wrong earlier or is wrong now. We can't tell which, but either way, the events being written now happened
 * last.
 */
export function isAheadOfClock({ nextTick }: LogEnd, nowMs: number, eventCount: number): boolean {
  return nextTick + eventCount - 1 > getMaxTick(nowMs);
}

/**
 * Builds the events for a clock correction. `eventsAhead` are the logged events whose tick is later than the current
 * time.
 */
export function buildClockCorrectionEvents(
  eventsAhead: Iterable<{ readonly device: string; readonly seq: number }>,
): readonly Extract<EventBody, { kind: 'clockCorrected' }>[] {
  const lastSeqByDevice = new Map<string, number>();
  for (const { device, seq } of eventsAhead) {
    lastSeqByDevice.set(device, Math.max(seq, lastSeqByDevice.get(device) ?? 0));
  }
  const seen = Array.from(lastSeqByDevice, ([device, seq]) => ({ device, seq }));
  return Array.from({ length: Math.ceil(seen.length / MAX_DEVICES_PER_CORRECTION) }, (_, index) => ({
    kind: 'clockCorrected',
    seen: seen.slice(index * MAX_DEVICES_PER_CORRECTION, (index + 1) * MAX_DEVICES_PER_CORRECTION),
  }));
}

/**
 * Gives each event body an ID, timestamp and tick. Returns the events ready to store, corrections first, along with the
 * new end of the log.
 */
export function stampEvents(
  { device, nextSeq, nextTick }: LogEnd,
  correctionBodies: readonly EventBody[],
  bodies: readonly EventBody[],
  { at, offset }: Instant,
  nonce: string,
): { readonly events: readonly ProgressEvent[]; readonly end: LogEnd } {
  // Corrections take the tick `at`, and the other events follow on consecutive ticks.
  const firstTick = correctionBodies.length > 0 ? at + 1 : Math.max(at, nextTick);
  const events = [...correctionBodies, ...bodies].map((body, index) => {
    const seq = nextSeq + index;
    const tick = index < correctionBodies.length ? at : firstTick + index - correctionBodies.length;
    return { id: formatEventId({ device, seq, nonce }), device, seq, at, offset, tick, ...body };
  });
  return { events, end: { device, nextSeq: nextSeq + events.length, nextTick: firstTick + bodies.length } };
}

/**
 * Returns the end of a log after other logs have been merged into it. `corrections` must be all the clock corrections
 * in the merged log.
 *
 * The next seq is higher than any that the events and corrections mention for this device, so none of them can refer to
 * an event that the device hasn't written yet. If a forged file mentions an impossibly high seq, the device takes a new
 * ID instead.
 */
export function computeLogEndAfterMerge(
  end: LogEnd,
  mergedEvents: readonly LogEvent[],
  corrections: readonly ClockCorrection[],
  createDeviceId: () => string,
): LogEnd {
  const nextTick = Math.max(end.nextTick, computeNextTick(mergedEvents, corrections));
  let lastSeq = end.nextSeq - 1;
  for (const { device, seq } of mergedEvents) if (device === end.device) lastSeq = Math.max(lastSeq, seq);
  for (const { seen } of corrections) lastSeq = Math.max(lastSeq, seen.get(end.device) ?? 0);
  if (lastSeq >= end.nextSeq && lastSeq > MAX_LOG_EVENTS) return { device: createDeviceId(), nextSeq: 1, nextTick };
  return { device: end.device, nextSeq: lastSeq + 1, nextTick };
}
