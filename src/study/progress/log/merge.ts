/**
 * Merges two logs into the union of their events, by id. Merging is commutative, associative and idempotent, and never
 * loses an event.
 */
import { failed, ok, type Result } from '#base/result.ts';
import type { LogEvent } from './event.ts';
import { sortEvents } from './event-order.ts';

/** Events with the same id differ, so one of the logs is corrupt, and a merge cannot tell which. */
export interface LogConflict {
  readonly kind: 'conflict';
  /** Sorted. */
  readonly ids: readonly string[];
}

/** Returns the union in total order. Either log may contain an event more than once. */
export function mergeLogs(
  one: readonly LogEvent[],
  other: readonly LogEvent[],
): Result<readonly LogEvent[], LogConflict> {
  const union = new Map<string, LogEvent>();
  const conflicts = new Set<string>();
  for (const log of [one, other]) {
    for (const event of log) {
      const known = union.get(event.id);
      if (known === undefined) union.set(event.id, event);
      else if (!isJsonEqual(known, event)) conflicts.add(event.id);
    }
  }
  if (conflicts.size > 0) return failed({ kind: 'conflict', ids: [...conflicts].sort() });
  return ok(sortEvents([...union.values()]));
}

/** Whether two JSON values are equal, whatever the order of their keys. */
export function isJsonEqual(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return false;
  if (Array.isArray(one) !== Array.isArray(other)) return false;
  const entries = Object.entries(one);
  if (entries.length !== Object.keys(other).length) return false;
  return entries.every(
    ([key, value]) => Object.hasOwn(other, key) && isJsonEqual(value, (other as Record<string, unknown>)[key]),
  );
}
