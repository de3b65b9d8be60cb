import type { Snapshot } from '#device/services/snapshots/snapshot.ts';
import type { SnapshotService } from '#device/services/snapshots/snapshot-service.ts';

export interface FakeSnapshots extends SnapshotService {
  /** Puts a copy on the device. */
  readonly add: (snapshot: Omit<Snapshot, 'digest'>, text: string) => void;
  /** Makes the device too full for another copy. */
  readonly fill: () => void;
  /** The reasons for which the app asked for copies, in order. */
  readonly taken: readonly string[];
}

/** Holds only the copies that a test adds. */
export function fakeSnapshots(): FakeSnapshots {
  let kept: readonly (readonly [Snapshot, string])[] = [];
  let isFull = false;
  const taken: string[] = [];
  return {
    add: (snapshot, text) => {
      kept = [...kept, [{ ...snapshot, digest: text }, text]];
    },
    fill: () => {
      isFull = true;
    },
    taken,
    list: async () => kept.map(([snapshot]) => snapshot),
    take: async (reason) => {
      taken.push(reason);
      return !isFull;
    },
    takeWeekly: async () => {},
    read: async ({ digest }) => kept.find(([snapshot]) => snapshot.digest === digest)?.[1] ?? null,
    removeAll: async () => {
      kept = [];
    },
  };
}
