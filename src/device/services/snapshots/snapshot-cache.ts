/**
 * Stores snapshots of the log in Cache Storage, so that they survive whatever happens to the database. Each snapshot's
 * metadata is encoded in its URL, so snapshots can be listed without decompressing them.
 */
import { storageName } from '#device/services/browser/storage-names.ts';
import { gunzip, gzip } from '#device/storage/encoding/gzip.ts';
import type { Snapshot } from './snapshot.ts';

/** The subset of `Cache` that snapshots use. */
export type SnapshotCache = Pick<Cache, 'keys' | 'match' | 'put' | 'delete'>;

const GZIP_CONTENT_TYPE = 'application/gzip';

/** Rejects if the browser has no Cache Storage, as in some private windows. */
export const openSnapshotCache = async (): Promise<SnapshotCache> => caches.open(storageName('snapshots'));

/** Returns the snapshots' metadata, latest first. */
export async function listSnapshots(cache: SnapshotCache): Promise<readonly Snapshot[]> {
  const requests = await cache.keys();
  return requests.map(({ url }) => parseSnapshotParams(new URL(url).searchParams)).sort((a, b) => b.at - a.at);
}

/** Rejects if the device is full. */
export async function writeSnapshot(cache: SnapshotCache, snapshot: Snapshot, text: string): Promise<void> {
  const compressedText = await gzip(new Blob([text]));
  await cache.put(
    toSnapshotUrl(snapshot),
    new Response(compressedText, { headers: { 'content-type': GZIP_CONTENT_TYPE } }),
  );
}

/** Resolves with `undefined` if the snapshot no longer exists. */
export async function readSnapshot(cache: SnapshotCache, snapshot: Snapshot): Promise<string | undefined> {
  const response = await cache.match(toSnapshotUrl(snapshot));
  // A stored snapshot can also be uncompressed text.
  if (!response?.body || response.headers.get('content-type') !== GZIP_CONTENT_TYPE) return response?.text();
  return (await gunzip(await response.blob())).text();
}

export async function deleteSnapshots(cache: SnapshotCache, snapshots: readonly Snapshot[]): Promise<void> {
  await Promise.all(snapshots.map((snapshot) => cache.delete(toSnapshotUrl(snapshot))));
}

/** This URL is only a cache key. Nothing is ever served from it. */
function toSnapshotUrl({ at, reason, device, events, digest }: Snapshot): string {
  return `/snapshot?${new URLSearchParams({ at: String(at), reason, device, events: String(events), digest }).toString()}`;
}

function parseSnapshotParams(params: URLSearchParams): Snapshot {
  const { at, events, ...stringFields } = Object.fromEntries(params);
  return { ...stringFields, at: Number(at), events: Number(events) } as Snapshot;
}
