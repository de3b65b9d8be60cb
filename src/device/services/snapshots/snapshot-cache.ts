/**
 * Keeps copies of the log in a cache, so that they survive whatever happens to the database. Everything that a list of
 * copies shows is in the address of each copy, so that none has to be decompressed for the list.
 */
import { storageName } from '#device/services/device/storage-names.ts';
import { gunzip, gzip } from '#device/storage/gzip.ts';
import type { Snapshot } from './snapshot.ts';

/** The part of a `Cache` that copies need. */
export type SnapshotCache = Pick<Cache, 'keys' | 'match' | 'put' | 'delete'>;

const GZIP = 'application/gzip';

/** Rejects if the browser has no Cache Storage, as in some private windows. */
export const openSnapshotCache = async (): Promise<SnapshotCache> => caches.open(storageName('snapshots'));

export async function listSnapshots(cache: SnapshotCache): Promise<readonly Snapshot[]> {
  const requests = await cache.keys();
  return requests.map(({ url }) => snapshotAt(new URL(url).searchParams)).sort((one, other) => other.at - one.at);
}

/** Rejects if the device has no room. */
export async function writeSnapshot(cache: SnapshotCache, snapshot: Snapshot, text: string): Promise<void> {
  const packed = await gzip(new Blob([text]));
  await cache.put(addressOf(snapshot), new Response(packed, { headers: { 'content-type': GZIP } }));
}

/** Resolves with `undefined` if the copy is gone. */
export async function readSnapshot(cache: SnapshotCache, snapshot: Snapshot): Promise<string | undefined> {
  const response = await cache.match(addressOf(snapshot));
  // Earlier versions kept plain text in browsers that could not compress.
  if (!response?.body || response.headers.get('content-type') !== GZIP) return response?.text();
  return (await gunzip(await response.blob())).text();
}

export async function deleteSnapshots(cache: SnapshotCache, snapshots: readonly Snapshot[]): Promise<void> {
  await Promise.all(snapshots.map((snapshot) => cache.delete(addressOf(snapshot))));
}

/** Nothing is ever served from this address; it is only the key of the copy. */
function addressOf({ at, reason, device, events, digest }: Snapshot): string {
  return `/snapshot?${new URLSearchParams({ at: String(at), reason, device, events: String(events), digest }).toString()}`;
}

function snapshotAt(parameters: URLSearchParams): Snapshot {
  const { at, events, ...texts } = Object.fromEntries(parameters);
  return { ...texts, at: Number(at), events: Number(events) } as Snapshot;
}
