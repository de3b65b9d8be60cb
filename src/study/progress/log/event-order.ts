/**
 * Defines the log's total order. Clocks are sometimes wrong, so an event's position depends first on what was already
 * in the log when it was written, and only then on its timestamp. Events are sorted by their `tick`, a logical clock
 * that follows the timestamp but moves ahead of it when needed to sort after the existing events. Nothing here reads a
 * clock: `at` is the time that the writing device reported.
 */
import type { EventHead, EventOf, LogEvent } from './event.ts';

/** Not imported from `study-day.ts`, so that a page that only reads the log doesn't load the scheduler. */
const DAY_MS = 86_400_000;

/**
 * Returns the largest tick allowed for an event written at time `at` (UTC ms), which is about a day later. If the log
 * is already further ahead than this, a clock correction is written first.
 */
export const getMaxTick = (at: number): number => at + DAY_MS + 1;

export interface ClockCorrection {
  /** Identifies the correction, and breaks ties between corrections with the same tick. */
  readonly name: string;
  readonly tick: number;
  /** A version vector: for each device, all events up to this seq happened before the correction. */
  readonly seen: ReadonlyMap<string, number>;
}

/** Finds a log's clock corrections. `log` can be a subset, as long as it includes every `clockCorrected` event. */
export function findClockCorrections(log: readonly LogEvent[]): readonly ClockCorrection[] {
  const corrections = new Map<string, ClockCorrection & { readonly seen: Map<string, number> }>();
  for (const event of log) {
    if (!isCorrection(event)) continue;
    const { tick, device, id } = event;
    // The events of one correction are written together, so they share their tick and nonce.
    const name = `${device} ${parseEventId(id)?.nonce} ${tick}`;
    const correction = corrections.get(name) ?? { name, tick, seen: new Map<string, number>() };
    corrections.set(name, correction);
    for (const { device: seenDevice, seq } of event.seen) {
      correction.seen.set(seenDevice, Math.max(seq, correction.seen.get(seenDevice) ?? 0));
    }
  }
  return [...corrections.values()];
}

const isCorrection = (event: LogEvent): event is EventOf<'clockCorrected'> => event.kind === 'clockCorrected';

/**
 * Sorts events by tick, then by device, seq and ID. Each clock correction then takes the events that it has seen but
 * that sort after it, and moves them to just after its own tick. They keep their relative order, and everything written
 * after the correction follows them.
 *
 * `corrections` must be all the corrections in the log, so pass them explicitly if `events` is only part of it.
 *
 * Corrections are applied from the highest tick to the lowest. In effect, this sorts each event by the list of
 * corrections that moved it, so the result depends only on the log's contents, not on the order in which a device
 * received the events.
 */
export function sortEvents<Event extends LogEvent>(
  events: readonly Event[],
  corrections: readonly ClockCorrection[] = findClockCorrections(events),
): readonly Event[] {
  const sortedEvents = [...events].sort(compareEvents);
  return corrections.length === 0 ? sortedEvents : applyCorrections(sortedEvents, corrections);
}

/**
 * Works on typed arrays instead of event objects for speed, because a log can have 100,000 events and 1,000
 * corrections.
 */
function applyCorrections<Event extends LogEvent>(
  sortedEvents: readonly Event[],
  corrections: readonly ClockCorrection[],
): readonly Event[] {
  const deviceNumbers = new Map<string, number>();
  const deviceByEvent = new Uint32Array(sortedEvents.length);
  const seqByEvent = new Float64Array(sortedEvents.length);
  // The resulting order, as indexes into `sortedEvents`.
  const order = new Uint32Array(sortedEvents.length);
  sortedEvents.forEach(({ device, seq }, index) => {
    const deviceNumber = deviceNumbers.get(device) ?? deviceNumbers.size;
    if (deviceNumber === deviceNumbers.size) deviceNumbers.set(device, deviceNumber);
    deviceByEvent[index] = deviceNumber;
    seqByEvent[index] = seq;
    order[index] = index;
  });
  const unseenEventIndexes = new Uint32Array(sortedEvents.length);
  for (const { tick, seen } of [...corrections].sort(compareCorrections).reverse()) {
    const lastSeenSeqByDevice = Float64Array.from(deviceNumbers.keys(), (device) => seen.get(device) ?? 0);
    // A correction only moves events that sort after it, so the events before this index haven't moved yet.
    const firstLaterIndex = sortedEvents.findIndex((event) => event.tick > tick);
    let writeIndex = firstLaterIndex === -1 ? order.length : firstLaterIndex;
    let unseenCount = 0;
    // A stable partition: the events that the correction has seen go first, followed by the rest.
    for (let index = writeIndex; index < order.length; index++) {
      const eventIndex = order[index] ?? 0;
      if ((seqByEvent[eventIndex] ?? 0) <= (lastSeenSeqByDevice[deviceByEvent[eventIndex] ?? 0] ?? 0)) {
        order[writeIndex++] = eventIndex;
      } else unseenEventIndexes[unseenCount++] = eventIndex;
    }
    order.set(unseenEventIndexes.subarray(0, unseenCount), writeIndex);
  }
  return sortedEvents.map((_event, index) => sortedEvents[order[index] ?? 0] as Event);
}

/**
 * Returns the smallest tick that makes a new event sort after all of `events`, or 0 if there are none. `corrections`
 * must be all the corrections in the log.
 */
export function computeNextTick(events: readonly LogEvent[], corrections: readonly ClockCorrection[]): number {
  const lastEvent = sortEvents(events, corrections).at(-1);
  if (lastEvent === undefined) return 0;
  // A correction that has seen the last event moves it back to the correction's own tick, if that's earlier.
  const applicableCorrections = corrections.filter(({ seen }) => lastEvent.seq <= (seen.get(lastEvent.device) ?? 0));
  return 1 + applicableCorrections.reduce((minTick, { tick }) => Math.min(minTick, tick), lastEvent.tick);
}

function compareCorrections(a: ClockCorrection, b: ClockCorrection): number {
  return a.tick - b.tick || compareText(a.name, b.name);
}

/**
 * Only returns 0 for the same event, because two events with the same device and seq still have different nonces in
 * their IDs.
 */
function compareEvents(a: EventHead, b: EventHead): number {
  return a.tick - b.tick || compareText(a.device, b.device) || a.seq - b.seq || compareText(a.id, b.id);
}

/** Compares by UTF-16 code unit, so that the order is the same on every machine, whatever its locale. */
export function compareText(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

export interface EventId {
  readonly device: string;
  /** The event's sequence number on its device, starting at 1. */
  readonly seq: number;
  /** A random value, so that a device whose storage was rolled back can't give two events the same ID. */
  readonly nonce: string;
}

export const formatEventId = ({ device, seq, nonce }: EventId): string => `${device}-${seq}-${nonce}`;

const TOKEN_PATTERN = '[0-9a-z]{1,40}';
/** Fifteen digits always fit in a safe integer. */
const SEQ_PATTERN = '[1-9]\\d{0,14}';
/** The capture groups are unnamed, because named groups would allocate an extra object for every event in the log. */
const EVENT_ID_PATTERN = new RegExp(`^(${TOKEN_PATTERN})-(${SEQ_PATTERN})-(${TOKEN_PATTERN})$`);

/** Returns `null` if the string isn't a valid event ID. */
export function parseEventId(id: string): EventId | null {
  const [, device, seq, nonce] = EVENT_ID_PATTERN.exec(id) ?? [];
  return device === undefined || seq === undefined || nonce === undefined ? null : { device, seq: Number(seq), nonce };
}
