/**
 * Pure functions for four kinds of clock: how to timestamp an event, merge in a message's timestamp, and compare two
 * timestamps.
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

/** Returns the timestamp for a node's next event. `clock` is the node's physical clock. */
export function nextTimestamp(kind: ClockKind, stamp: Timestamp, self: NodeId, clock: number): Timestamp {
  switch (kind) {
    case 'physical':
      return [clock];
    // Rule IR1 of Lamport 1978.
    case 'lamport':
      return [getComponent(stamp, 0) + 1];
    // Fidge 1988 and Mattern 1989.
    case 'vector':
      return stamp.with(self, getComponent(stamp, self) + 1);
    // Figure 5 of Kulkarni et al. 2014.
    case 'hybrid':
      return clock > getComponent(stamp, 0) ? [clock, 0] : [getComponent(stamp, 0), getComponent(stamp, 1) + 1];
  }
}

/**
 * Returns a node's clock after merging in the `received` timestamp, but before the receive event gets its own
 * timestamp. This is rule IR2(b) of Lamport 1978, and its equivalents for the other clocks.
 */
export function mergeTimestamps(kind: ClockKind, stamp: Timestamp, received: Timestamp): Timestamp {
  switch (kind) {
    case 'physical':
      return stamp;
    case 'lamport':
      return [Math.max(getComponent(stamp, 0), getComponent(received, 0))];
    case 'vector':
      return stamp.map((count, node) => Math.max(count, getComponent(received, node)));
    case 'hybrid':
      return compareTimestamps(kind, stamp, received) === 'before' ? received : stamp;
  }
}

/** Returns the order of `a` relative to `b`. Only vector timestamps can show that two events are concurrent. */
export function compareTimestamps(kind: ClockKind, a: Timestamp, b: Timestamp): CausalOrder {
  if (kind !== 'vector') {
    // Compare from left to right: the first component that differs decides.
    const difference = a.map((count, index) => count - getComponent(b, index)).find((delta) => delta !== 0) ?? 0;
    if (difference === 0) return 'equal';
    return difference < 0 ? 'before' : 'after';
  }
  const isBehindSomewhere = a.some((count, node) => count < getComponent(b, node));
  const isAheadSomewhere = a.some((count, node) => count > getComponent(b, node));
  if (isBehindSomewhere && isAheadSomewhere) return 'concurrent';
  if (isBehindSomewhere) return 'before';
  return isAheadSomewhere ? 'after' : 'equal';
}

/** Formats a timestamp as, for example, "7", "[2 0 1]" (vector) or "7.1" (hybrid). */
export const formatClockTimestamp = (kind: ClockKind, stamp: Timestamp): string =>
  kind === 'vector' ? `[${stamp.join(' ')}]` : stamp.join('.');

const getComponent = (stamp: Timestamp, index: number): number => stamp[index] ?? 0;
