/**
 * Merges two logs by taking the union of their events, by ID. Merging is commutative, associative and idempotent, and
 * never loses an event.
 */
import { isDeepEqual } from '#base/deep-equal.ts';
import { failed, ok, type Result } from '#base/result.ts';
import type { LogEvent } from './event.ts';
import { sortEvents } from './event-order.ts';

/** Two different events have the same ID. One of the logs is corrupt, but a merge can't tell which. */
export interface LogConflict {
  readonly kind: 'conflict';
  /** The conflicting event IDs, sorted. */
  readonly ids: readonly string[];
}

/** Returns the union in the log's total order. Either input may contain duplicate events. */
export function mergeLogs(a: readonly LogEvent[], b: readonly LogEvent[]): Result<readonly LogEvent[], LogConflict> {
  const union = new Map<string, LogEvent>();
  const conflictingIds = new Set<string>();
  for (const log of [a, b]) {
    for (const event of log) {
      const existing = union.get(event.id);
      if (existing === undefined) union.set(event.id, event);
      else if (!isDeepEqual(existing, event)) conflictingIds.add(event.id);
    }
  }
  if (conflictingIds.size > 0) return failed({ kind: 'conflict', ids: [...conflictingIds].sort() });
  return ok(sortEvents([...union.values()]));
}
