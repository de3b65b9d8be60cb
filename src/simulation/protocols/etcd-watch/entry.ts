import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { noFaults, type World } from '#simulation/simulator/world.ts';
import { etcdWatch, etcdNode, watcherNode, type EtcdWatch, type EtcdWatchBrokenRule } from './protocol.ts';

/**
 * Whether the watcher has a stale value and won't be told about the latest change, because it's already watching from a
 * later revision.
 */
export const hasMissedChange = ({ nodes }: World<EtcdWatch>): boolean => {
  const store = nodes[etcdNode]?.durable;
  const watcher = nodes[watcherNode]?.volatile;
  return store !== undefined && !!watcher && watcher.next > store.revision && watcher.view !== store.value;
};

const noMissedChange: Invariant<World<EtcdWatch>> = {
  name: 'A client that is up to date sees the latest value',
  violation: (world) =>
    hasMissedChange(world) ? 'it watches from the next revision on, and has missed the last one' : null,
};

const brokenRules: Record<EtcdWatchBrokenRule, string> = {
  restartsFromNow: 'Told “compacted”, it watches from now on, and does not list first.',
};

export const etcdWatchEntry: CatalogEntry<EtcdWatch> = {
  id: 'etcd-watch',
  name: 'etcd: watching a key',
  source: 'etcd documentation, KV API guarantees (Watch) and Interacting with etcd (compacted revisions)',
  brokenRules,
  notes: (world) => (hasMissedChange(world) ? ['the watcher has skipped the latest change'] : []),
  observations: {
    /** Whether the watcher has a stale value, and won't be told about the latest change. */
    changeMissed: hasMissedChange,
    /** Whether the watcher has the same value as the store. */
    upToDate: ({ nodes }) => nodes[watcherNode]?.volatile?.view === nodes[etcdNode]?.durable.value,
    /** The watcher's value, or 0 if it hasn't seen the key. */
    seen: ({ nodes }) => nodes[watcherNode]?.volatile?.view ?? 0,
    /** The value in etcd, or 0 if the key doesn't exist yet. */
    stored: ({ nodes }) => nodes[etcdNode]?.durable.value ?? 0,
    revision: ({ nodes }) => nodes[etcdNode]?.durable.revision ?? 0,
    /** The oldest revision that can still be watched from, or 0 before the first compaction. */
    compactedTo: ({ nodes }) => nodes[etcdNode]?.durable.compactedTo ?? 0,
  },
  example: (broken) => ({
    config: {
      protocol: etcdWatch({ broken: broken as EtcdWatchBrokenRule | undefined }),
      size: 2,
      budget: { ...noFaults, drops: 1, duplicates: 1, crashes: 1 },
      requests: [
        [{ kind: 'put', value: 1 }, { kind: 'put', value: 2 }, { kind: 'compact' }, { kind: 'put', value: 3 }],
        [],
      ],
      sheltered: [etcdNode],
      comparesHistory: false,
    },
    within: ({ network }) => network.length <= 2,
    bounds: ['at most two messages under way at once'],
    timed: { link: { latency: [1, 6], loss: 0.2, duplication: 0.1 }, thinkTime: [4, 12] },
    invariants: [noMissedChange],
    hasSettled: ({ nodes, requestsMade }) => requestsMade[etcdNode] === 4 && nodes[watcherNode]?.volatile?.view === 3,
  }),
};
