/**
 * Four kinds of timestamps as pure functions: what an event gets, what a node learns from a message, and how two
 * timestamps compare.
 */
import type { NodeId } from '#simulation/simulator/protocol.ts';

export type ClockKind = 'physical' | 'lamport' | 'vector' | 'hybrid';

/** One number (physical, Lamport), one number per node (vector), or a clock reading and a counter (hybrid). */
export type Timestamp = readonly number[];

export type CausalOrder = 'before' | 'after' | 'equal' | 'concurrent';

export function initialTimestamp(kind: ClockKind, size: number): Timestamp {
  if (kind === 'vector') return Array.from({ length: size }, () => 0);
  return kind === 'hybrid' ? [0, 0] : [0];
}

/** The timestamp of a node's next event. */
export function nextTimestamp(kind: ClockKind, stamp: Timestamp, self: NodeId, clock: number): Timestamp {
  switch (kind) {
    case 'physical':
      return [clock];
    // Rule IR1 of Lamport 1978.
    case 'lamport':
      return [at(stamp, 0) + 1];
    // Fidge 1988 and Mattern 1989.
    case 'vector':
      return stamp.with(self, at(stamp, self) + 1);
    // Figure 5 of Kulkarni et al. 2014.
    case 'hybrid':
      return clock > at(stamp, 0) ? [clock, 0] : [at(stamp, 0), at(stamp, 1) + 1];
  }
}

/**
 * A node's clock after it has received the timestamp `heard`, but before the receipt itself gets a timestamp. This is
 * rule IR2(b) of Lamport 1978, and its equivalents for the other clocks.
 */
export function mergeTimestamps(kind: ClockKind, stamp: Timestamp, heard: Timestamp): Timestamp {
  switch (kind) {
    case 'physical':
      return stamp;
    case 'lamport':
      return [Math.max(at(stamp, 0), at(heard, 0))];
    case 'vector':
      return stamp.map((count, node) => Math.max(count, at(heard, node)));
    case 'hybrid':
      return compareTimestamps(kind, stamp, heard) === 'before' ? heard : stamp;
  }
}

/** How `one` relates to `other`. Only vectors can show that two events are concurrent. */
export function compareTimestamps(kind: ClockKind, one: Timestamp, other: Timestamp): CausalOrder {
  if (kind !== 'vector') {
    const difference = one.map((count, index) => count - at(other, index)).find((gap) => gap !== 0) ?? 0;
    if (difference === 0) return 'equal';
    return difference < 0 ? 'before' : 'after';
  }
  const isLess = one.some((count, node) => count < at(other, node));
  const isMore = one.some((count, node) => count > at(other, node));
  if (isLess && isMore) return 'concurrent';
  if (isLess) return 'before';
  return isMore ? 'after' : 'equal';
}

/** A timestamp as text, such as "7", "[2 0 1]" or "7.1". */
export const formatClockTimestamp = (kind: ClockKind, stamp: Timestamp): string =>
  kind === 'vector' ? `[${stamp.join(' ')}]` : stamp.join('.');

const at = (stamp: Timestamp, index: number): number => stamp[index] ?? 0;
