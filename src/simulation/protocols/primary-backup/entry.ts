/** The catalog entry for primary-backup replication, with its invariants and observations. */
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { filterPackets } from '#simulation/protocols/kit/families/filter-packets.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { noFaults, type RunConfig, type World } from '#simulation/simulator/world.ts';
import type { PrimaryBackup } from './messages.ts';
import { primaryBackup, type PrimaryBackupBrokenRule, type ReplicationMode } from './protocol.ts';

/**
 * Removes the packets that the correct protocol will ignore no matter when they arrive, because epochs only increase. A
 * search over the reduced world visits fewer states, but finds the same histories.
 */
function withoutIdlePackets(world: World<PrimaryBackup>): World<PrimaryBackup> {
  // The callback returns true to keep a packet.
  return filterPackets(world, ({ to, message }) => {
    const node = world.nodes[to];
    if (node === undefined || message.kind === 'write') return true;
    if (message.kind === 'written') return node.volatile?.open?.operation === message.operation;
    const { epoch, isPrimary } = node.durable;
    if (message.kind === 'replicate') return message.epoch >= epoch;
    if (message.kind === 'propose') return message.epoch > epoch;
    if (message.kind === 'promise') return message.epoch === epoch && !!node.volatile?.shown;
    // The only kind left is `replicated`, and confirming an empty log changes nothing.
    return message.epoch === epoch && isPrimary && message.length > 0;
  });
}

/** Returns the values of acknowledged writes that are missing from the newest primary's log. */
export function findLostWrites({ nodes, history }: World<PrimaryBackup>): readonly string[] {
  const primaries = nodes.filter(({ durable }) => durable.isPrimary);
  if (primaries.length === 0) return [];
  const { epoch, log } = primaries.reduce((newestPrimary, node) =>
    node.durable.epoch > newestPrimary.durable.epoch ? node : newestPrimary,
  ).durable;
  // If any replica has a log from a later epoch, there was a newer primary that has since stepped down. The primary we
  // found is stale and just doesn't know it yet.
  if (nodes.some(({ durable }) => durable.logEpoch > epoch)) return [];
  return history.flatMap((event) => {
    if (event.kind !== 'invoked' || log.some(({ operation }) => operation === event.operation)) return [];
    const isAcknowledged = history.some(
      (otherEvent) => otherEvent.kind === 'returned' && otherEvent.operation === event.operation,
    );
    return isAcknowledged ? [event.request] : [];
  });
}

const durability: Invariant<World<PrimaryBackup>> = {
  name: 'Durability',
  violation: (world) => {
    const [lostValue] = findLostWrites(world);
    return lostValue === undefined ? null : `${lostValue} was acknowledged, and the newest primary does not have it`;
  },
};

/** These broken rules are implemented by selecting a weaker replication mode. */
const modeByBrokenRule: Readonly<Record<string, ReplicationMode>> = {
  noCopyAwaited: 'asynchronous',
  oneCopyAwaited: 'semiSynchronous',
};

/** The replicas are the first nodes, and the client comes after them. */
const REPLICA_COUNT = 3;

const defaultOptions = {
  mode: 'quorum' as ReplicationMode,
  waitsForAll: false,
  takesNewestLog: true,
  savesPromise: true,
};

export const primaryBackupEntry: CatalogEntry<PrimaryBackup> = {
  id: 'primary-backup',
  name: 'Primary and backups',
  source:
    'Alsberg & Day 1976, A Principle for Resilient Sharing of Distributed Resources; Oki & Liskov 1988, Viewstamped Replication',
  brokenRules: {
    noCopyAwaited: 'Asynchronous: the primary acknowledges before any backup has the write.',
    oneCopyAwaited: 'Semi-synchronous: one backup has the write, and another may be promoted.',
    promotesWithoutMajority: 'A backup makes itself primary, and asks nobody.',
    newestLogIsNotTaken: 'A new primary keeps its own log, whatever the majority shows it.',
    oldPrimaryIsHeeded: 'A backup still takes the log of a primary that was replaced.',
  },
  options: defaultOptions,
  notes: (world) => findLostWrites(world).map((value) => `${value} was acknowledged, but the newest primary lacks it`),
  observations: {
    writesAcknowledged: ({ history }) => history.filter(({ kind }) => kind === 'returned').length,
    /** The number of acknowledged writes that are missing from the newest primary's log. */
    acknowledgedWritesLost: (world) => findLostWrites(world).length,
    /** The number of replicas that are up and believe they're the primary. */
    primaries: ({ nodes }) => nodes.filter(({ status, durable }) => status === 'up' && durable.isPrimary).length,
    /** Whether the primary with the latest epoch is up. */
    newestPrimaryIsUp: ({ nodes }) => {
      const newestEpoch = Math.max(...nodes.map(({ durable }) => (durable.isPrimary ? durable.epoch : -1)));
      return nodes.some(({ status, durable }) => status === 'up' && durable.isPrimary && durable.epoch === newestEpoch);
    },
    /** The number of replicas that are up and have a log from the newest primary, including the primary itself. */
    replicasInNewestEpoch: ({ nodes }) => {
      const newestEpoch = Math.max(...nodes.map(({ durable }) => durable.logEpoch));
      return nodes.filter(
        ({ status, durable }, node) => node < REPLICA_COUNT && status === 'up' && durable.logEpoch === newestEpoch,
      ).length;
    },
    /**
     * The newest epoch that a primary leads or a backup is trying to lead. It increases with every attempt to promote a
     * backup.
     */
    epoch: ({ nodes }) => Math.max(...nodes.map(({ durable }) => durable.epoch)),
  },
  example: (broken, _size, overrides) => {
    const weakerMode = modeByBrokenRule[broken ?? ''];
    const { mode, ...otherOptions } = { ...defaultOptions, ...(weakerMode && { mode: weakerMode }), ...overrides };
    const config: RunConfig<PrimaryBackup> = {
      protocol: primaryBackup({
        replicas: REPLICA_COUNT,
        mode,
        ...otherOptions,
        broken: weakerMode ? undefined : (broken as PrimaryBackupBrokenRule | undefined),
      }),
      // Three replicas, and a client (node 3) that writes x and never crashes.
      size: 4,
      budget: { ...noFaults, crashes: 1, fires: 2 },
      requests: [[], [], [], ['x']],
      sheltered: [3],
      comparesHistory: true,
    };
    return {
      config,
      // Packets can only be pruned for the correct quorum protocol, in which a replica never forgets its epoch.
      ...(broken === undefined && mode === 'quorum' && otherOptions.savesPromise && { withoutIdlePackets }),
      timed: {
        link: { latency: [2, 10], loss: 0.05, duplication: 0.05 },
        faults: [
          { at: 30, move: { kind: 'crash', node: 0 } },
          { at: 400, move: { kind: 'restart', node: 0 } },
        ],
      },
      invariants: [durability],
      hasSettled: ({ waiting }) => waiting.every((operation) => operation === null),
    };
  },
};
