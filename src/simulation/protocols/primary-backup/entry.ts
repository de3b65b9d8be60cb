/** The catalog entry of primary-backup replication, with its invariants and observations. */
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { filterPackets } from '#simulation/protocols/kit/families/filter-packets.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { noFaults, type RunConfig, type World } from '#simulation/simulator/world.ts';
import type { PrimaryBackup } from './messages.ts';
import { primaryBackup, type PrimaryBackupBrokenRule, type ReplicationMode } from './protocol.ts';

/**
 * The world without packets that the correct protocol will ignore whenever they arrive, because epochs only grow. A
 * search that uses it in place of the full world finds fewer states, but the same histories.
 */
function withoutIdlePackets(world: World<PrimaryBackup>): World<PrimaryBackup> {
  return filterPackets(world, ({ to, message }) => {
    const node = world.nodes[to];
    if (node === undefined || message.kind === 'write') return true;
    if (message.kind === 'written') return node.volatile?.open?.operation === message.operation;
    const { epoch, isPrimary } = node.durable;
    if (message.kind === 'replicate') return message.epoch >= epoch;
    if (message.kind === 'propose') return message.epoch > epoch;
    if (message.kind === 'promise') return message.epoch === epoch && !!node.volatile?.shown;
    return message.epoch === epoch && isPrimary && message.length > 0;
  });
}

/** Values whose write was acknowledged, but which the newest primary does not have. */
export function findLostWrites({ nodes, history }: World<PrimaryBackup>): readonly string[] {
  const primaries = nodes.filter(({ durable }) => durable.isPrimary);
  if (primaries.length === 0) return [];
  const { epoch, log } = primaries.reduce((newest, node) =>
    node.durable.epoch > newest.durable.epoch ? node : newest,
  ).durable;
  // Some replica has a log from a later epoch. So there was a newer primary, which has since stepped down, and this old
  // one has not heard of it yet.
  if (nodes.some(({ durable }) => durable.logEpoch > epoch)) return [];
  return history.flatMap((event) => {
    if (event.kind !== 'invoked' || log.some(({ operation }) => operation === event.operation)) return [];
    const isAcknowledged = history.some((other) => other.kind === 'returned' && other.operation === event.operation);
    return isAcknowledged ? [event.request] : [];
  });
}

const durability: Invariant<World<PrimaryBackup>> = {
  name: 'Durability',
  violation: (world) => {
    const [lost] = findLostWrites(world);
    return lost === undefined ? null : `${lost} was acknowledged, and the newest primary does not have it`;
  },
};

/** Switching off one of these rules selects a weaker mode of replication. */
const modeOfRule: Readonly<Record<string, ReplicationMode>> = {
  noCopyAwaited: 'asynchronous',
  oneCopyAwaited: 'semiSynchronous',
};

/** How many replicas the example has. They are the first nodes. */
const replicas = 3;

const options = { mode: 'quorum' as ReplicationMode, waitsForAll: false, takesNewestLog: true, savesPromise: true };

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
  options,
  notes: (world) => findLostWrites(world).map((value) => `${value} was acknowledged, but the newest primary lacks it`),
  observations: {
    writesAcknowledged: ({ history }) => history.filter(({ kind }) => kind === 'returned').length,
    /** Acknowledged writes that the newest primary does not have. */
    acknowledgedWritesLost: (world) => findLostWrites(world).length,
    /** Replicas that are up and believe they are the primary. */
    primaries: ({ nodes }) => nodes.filter(({ status, durable }) => status === 'up' && durable.isPrimary).length,
    /** Whether the primary with the latest epoch is up. */
    newestPrimaryIsUp: ({ nodes }) => {
      const newest = Math.max(...nodes.map(({ durable }) => (durable.isPrimary ? durable.epoch : -1)));
      return nodes.some(({ status, durable }) => status === 'up' && durable.isPrimary && durable.epoch === newest);
    },
    /** Replicas that are up and follow the newest primary, including that primary itself. */
    replicasInNewestEpoch: ({ nodes }) => {
      const newest = Math.max(...nodes.map(({ durable }) => durable.logEpoch));
      return nodes.filter(
        ({ status, durable }, node) => node < replicas && status === 'up' && durable.logEpoch === newest,
      ).length;
    },
    /**
     * The newest epoch that a primary leads, or that a backup is trying to lead. It grows with each attempt to promote
     * a backup.
     */
    epoch: ({ nodes }) => Math.max(...nodes.map(({ durable }) => durable.epoch)),
  },
  example: (broken, _size, overrides) => {
    const weak = modeOfRule[broken ?? ''];
    const { mode, ...rules } = { ...options, ...(weak && { mode: weak }), ...overrides };
    const config: RunConfig<PrimaryBackup> = {
      protocol: primaryBackup({
        replicas,
        mode,
        ...rules,
        broken: weak ? undefined : (broken as PrimaryBackupBrokenRule | undefined),
      }),
      size: 4,
      budget: { ...noFaults, crashes: 1, fires: 2 },
      requests: [[], [], [], ['x']],
      sheltered: [3],
      comparesHistory: true,
    };
    return {
      config,
      ...(broken === undefined && mode === 'quorum' && rules.savesPromise && { withoutIdlePackets }),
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
