import type { SnapshotCache } from '#device/services/snapshots/snapshot-cache.ts';

/** Creates an in-memory snapshot cache. After `fill`, every write fails, as on a full device. */
export function createMemorySnapshotCache(): SnapshotCache & { readonly fill: () => void } {
  const responses = new Map<string, Response>();
  let isFull = false;
  const toCacheKey = (url: RequestInfo | URL): string => {
    if (typeof url !== 'string') throw new Error('copies are found by their address');
    return url;
  };
  return {
    fill: () => {
      isFull = true;
    },
    keys: async () => Array.from(responses.keys(), (url) => new Request(new URL(url, 'https://quorum.example'))),
    match: async (url) => responses.get(toCacheKey(url))?.clone(),
    put: async (url, response) => {
      if (isFull) throw new DOMException('No room', 'QuotaExceededError');
      responses.set(toCacheKey(url), response);
    },
    delete: async (url) => responses.delete(toCacheKey(url)),
  };
}
