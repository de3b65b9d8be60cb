import { selectSnapshotsToDelete, type SnapshotReason } from './snapshot.ts';
import { deleteSnapshots, listSnapshots, writeSnapshot, type SnapshotCache } from './snapshot-cache.ts';

/** A backup, and what its first line says about it. */
export interface SnapshotContent {
  readonly text: string;
  readonly device: string;
  readonly events: number;
}

/** Saves a copy, then deletes the copies that are no longer needed. Rejects if the device has no room. */
export async function saveSnapshot(
  cache: SnapshotCache,
  { text, device, events }: SnapshotContent,
  reason: SnapshotReason,
  at: number,
): Promise<void> {
  await writeSnapshot(cache, { at, reason, device, events, digest: await digestOfEvents(text) }, text);
  await deleteSnapshots(cache, selectSnapshotsToDelete(await listSnapshots(cache)));
}

/**
 * Leaves out the first line, because it contains the time of the copy, and two copies of the same log must have the
 * same digest.
 */
async function digestOfEvents(text: string): Promise<string> {
  const lines = new TextEncoder().encode(text.slice(text.indexOf('\n')));
  const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', lines));
  return Array.from(hash.subarray(0, 8), (byte) => byte.toString(16).padStart(2, '0')).join('');
}
