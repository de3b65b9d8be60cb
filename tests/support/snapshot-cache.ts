import type { SnapshotCache } from '#device/services/snapshots/snapshot-cache.ts';

/** A cache in memory. After `fill`, every write fails, as on a full device. */
export function createMemorySnapshotCache(): SnapshotCache & { readonly fill: () => void } {
  const kept = new Map<string, Response>();
  let isFull = false;
  const keyOf = (address: RequestInfo | URL): string => {
    if (typeof address !== 'string') throw new Error('copies are found by their address');
    return address;
  };
  return {
    fill: () => {
      isFull = true;
    },
    keys: async () => Array.from(kept.keys(), (address) => new Request(new URL(address, 'https://quorum.example'))),
    match: async (address) => kept.get(keyOf(address))?.clone(),
    put: async (address, response) => {
      if (isFull) throw new DOMException('No room', 'QuotaExceededError');
      kept.set(keyOf(address), response);
    },
    delete: async (address) => kept.delete(keyOf(address)),
  };
}
