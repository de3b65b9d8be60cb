/**
 * Defines the total order of the log. Clocks are sometimes wrong, so an event's position depends first on what was in the
 * log when it was written, and only then on its time. Nothing here reads a clock: `at` is what the device's clock said.
 */
import type { EventHead, EventOf, LogEvent } from './event.ts';

/** Not imported from `study-day.ts`, because a page that only reads the log does not load the scheduler. */
const DAY_MS = 86_400_000;

/**
 * The largest tick that an event written at the time `at` can have. If the log is further ahead, a clock correction is
 * written first.
 */
export const getMaxTick = (at: number): number => at + DAY_MS + 1;

/** A clock correction. `seen` tells which events happened before it: for each device, all up to this seq. */
export interface ClockCorrection {
  readonly name: string;
  readonly tick: number;
  readonly seen: ReadonlyMap<string, number>;
}

/** The clock corrections in a log, or in a part of it that contains all `clockCorrected` events. */
export function findClockCorrections(log: readonly LogEvent[]): readonly ClockCorrection[] {
  const corrections = new Map<string, ClockCorrection & { readonly seen: Map<string, number> }>();
  for (const event of log) {
    if (!isCorrection(event)) continue;
    const { tick, device, id } = event;
    // The events of one correction are written together, so they share their tick and nonce.
    const name = `${device} ${parseEventId(id)?.nonce} ${tick}`;
    const correction = corrections.get(name) ?? { name, tick, seen: new Map<string, number>() };
    corrections.set(name, correction);
    for (const { device, seq } of event.seen) {
      correction.seen.set(device, Math.max(seq, correction.seen.get(device) ?? 0));
    }
  }
  return [...corrections.values()];
}

const isCorrection = (event: LogEvent): event is EventOf<'clockCorrected'> => event.kind === 'clockCorrected';

/**
 * Sorts events by tick, then by device, seq and id. After that, each clock correction takes the events that it has seen
 * and that sort after it, and moves them to the position right after its own tick. They keep their order, and everything
 * that was written after the correction follows them.
 *
 * `corrections` are all those in the log. Pass them if `events` are only a part of the log.
 *
 * The corrections are applied from the last tick to the first. In effect, this sorts each event by the list of
 * corrections that moved it, so the result depends only on what the log contains, and not on the order in which devices
 * received the events.
 */
export function sortEvents<Event extends LogEvent>(
  events: readonly Event[],
  corrections: readonly ClockCorrection[] = findClockCorrections(events),
): readonly Event[] {
  const sorted = [...events].sort(compareEvents);
  return corrections.length === 0 ? sorted : corrected(sorted, corrections);
}

/**
 * Works on arrays of numbers instead of events, because a log can have a hundred thousand events and a thousand
 * corrections.
 */
function corrected<Event extends LogEvent>(
  sorted: readonly Event[],
  corrections: readonly ClockCorrection[],
): readonly Event[] {
  const numbers = new Map<string, number>();
  const deviceOf = new Uint32Array(sorted.length);
  const seqOf = new Float64Array(sorted.length);
  const indexes = new Uint32Array(sorted.length);
  sorted.forEach(({ device, seq }, index) => {
    const number = numbers.get(device) ?? numbers.size;
    if (number === numbers.size) numbers.set(device, number);
    deviceOf[index] = number;
    seqOf[index] = seq;
    indexes[index] = index;
  });
  const unseen = new Uint32Array(sorted.length);
  for (const { tick, seen } of [...corrections].sort(compareCorrections).reverse()) {
    const lastSeq = Float64Array.from(numbers.keys(), (device) => seen.get(device) ?? 0);
    // A correction only moves events that sort after it, so the events before this index are still in their original
    // places.
    const ahead = sorted.findIndex((event) => event.tick > tick);
    let end = ahead === -1 ? indexes.length : ahead;
    let others = 0;
    for (let index = end; index < indexes.length; index++) {
      const position = indexes[index] ?? 0;
      if ((seqOf[position] ?? 0) <= (lastSeq[deviceOf[position] ?? 0] ?? 0)) indexes[end++] = position;
      else unseen[others++] = position;
    }
    indexes.set(unseen.subarray(0, others), end);
  }
  return sorted.map((_event, index) => sorted[indexes[index] ?? 0] as Event);
}

/**
 * The smallest tick with which a new event sorts after all of these, or 0 if there are none. `corrections` are all
 * those in the log.
 */
export function computeNextTick(events: readonly LogEvent[], corrections: readonly ClockCorrection[]): number {
  const last = sortEvents(events, corrections).at(-1);
  if (last === undefined) return 0;
  const moving = corrections.filter(({ seen }) => last.seq <= (seen.get(last.device) ?? 0));
  return 1 + moving.reduce((first, { tick }) => Math.min(first, tick), last.tick);
}

function compareCorrections(one: ClockCorrection, other: ClockCorrection): number {
  return one.tick - other.tick || compareText(one.name, other.name);
}

/**
 * Returns zero only for the same event, because two events with the same device and seq still have different nonces in
 * their ids.
 */
function compareEvents(one: EventHead, other: EventHead): number {
  return (
    one.tick - other.tick ||
    compareText(one.device, other.device) ||
    one.seq - other.seq ||
    compareText(one.id, other.id)
  );
}

/** Compares by code unit, so that the order is the same on every machine, whatever its language. */
export function compareText(one: string, other: string): number {
  if (one === other) return 0;
  return one < other ? -1 : 1;
}

export interface EventId {
  readonly device: string;
  /** The number of the event among those of its device, from 1. */
  readonly seq: number;
  /** Random, so that a device whose storage was rolled back cannot give two events the same id. */
  readonly nonce: string;
}

export const formatEventId = ({ device, seq, nonce }: EventId): string => `${device}-${seq}-${nonce}`;

const TOKEN = '[0-9a-z]{1,40}';
/** Fifteen digits always fit a safe integer. */
const SEQ = '[1-9]\\d{0,14}';
/** The groups have no names, because those would cost an object for each event of a log. */
const EVENT_ID = new RegExp(`^(${TOKEN})-(${SEQ})-(${TOKEN})$`);

/** Returns `null` if the text is not an event id. */
export function parseEventId(id: string): EventId | null {
  const [, device, seq, nonce] = EVENT_ID.exec(id) ?? [];
  return device === undefined || seq === undefined || nonce === undefined ? null : { device, seq: Number(seq), nonce };
}
