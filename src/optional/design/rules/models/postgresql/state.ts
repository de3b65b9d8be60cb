/**
 * The state of a PostgreSQL cluster during one write, and helpers that work out which servers can reply or serve reads.
 */
import { waitsForStandbys, type Config } from './settings.ts';

/**
 * How far the write has got on a server. `written` means passed to the operating system, but not flushed. A primary
 * with `synchronous_commit = off` only has the write in its own memory.
 */
export const walStages = { missing: 0, inMemory: 1, written: 2, flushed: 3, applied: 4 } as const;

/**
 * The size of the etcd cluster used by Patroni or Kubernetes. Like Patroni, the code calls it the DCS (distributed
 * configuration store).
 */
export const DCS_SERVERS = 3;
export const DCS_MAJORITY = 2;

export interface Server {
  readonly id: number;
  /** A `former` primary has been replaced, whether it knows that or not. */
  readonly role: 'primary' | 'standby' | 'former';
  /**
   * - `down`: crashed, and may restart.
   * - `out`: crashed, but its return couldn't do any harm, so it never restarts.
   * - `stopped`: fenced or demoted.
   * - `gone`: lost its disk.
   * - `empty`: lost its disk, but may start again with a new database.
   */
  readonly status: 'up' | 'down' | 'out' | 'stopped' | 'gone' | 'empty';
  /** Whether the server is cut off alone or together with its zone. Clients may still be able to reach it. */
  readonly cut: 'no' | 'alone' | 'zone';
  /** One of the `walStages`. */
  readonly wal: number;
  /** Whether the server is listed in `synchronous_standby_names`. */
  readonly isVoter: boolean;
  /** Whether Patroni has hung on this server while PostgreSQL keeps running. */
  readonly isHung: boolean;
}

export interface Cluster {
  readonly servers: readonly Server[];
  /** How many replies a commit needs. Only Patroni and CloudNativePG change this. */
  readonly needed: number;
  /** `blocked` means that the client can't write, and `missed` that its read didn't see the write. */
  readonly client: 'idle' | 'waiting' | 'confirmed' | 'blocked' | 'missed';
  /** The server that the client is waiting for, or the server that returned a stale read. */
  readonly at: number | null;
  /** How many of etcd's three servers are up and can reach each other. */
  readonly dcsLeft: number;
  /** The zone that holds etcd's majority, if that zone has been cut off. */
  readonly dcsZone: number | null;
  /** Whether all standbys are further behind than `maximum_lag_on_failover`. */
  readonly isLagging: boolean;
  /** Whether the primary has created a new database in place of the one it lost. */
  readonly hasStartedEmpty: boolean;
  /** Why the write was acknowledged. Only the narration uses this, so it isn't part of the state's key. */
  readonly confirmedBy: 'replies' | 'cancelling' | 'primaryAlone' | null;
}

export function initialPostgresCluster({ zones, voters, initialRepliesNeeded }: Config): Cluster {
  const servers = zones.map((_, id): Server => ({
    id,
    role: id === 0 ? 'primary' : 'standby',
    status: 'up',
    cut: 'no',
    wal: walStages.missing,
    isVoter: voters.includes(id),
    isHung: false,
  }));
  return {
    servers,
    needed: initialRepliesNeeded,
    client: 'idle',
    at: null,
    dcsLeft: DCS_SERVERS,
    dcsZone: null,
    isLagging: false,
    hasStartedEmpty: false,
    confirmedBy: null,
  };
}

export const getPrimary = ({ servers }: Cluster): Server => servers.find(({ role }) => role === 'primary') as Server;

/** Returns the WAL stage that a standby must report before a commit returns. */
export function requiredWalStage({ commit }: Config): number {
  if (commit === 'remote_write') return walStages.written;
  return commit === 'remote_apply' ? walStages.applied : walStages.flushed;
}

/** Whether the two servers are on the same side of every network partition. */
export const areLinked = ({ zones }: Config, a: Server, b: Server): boolean =>
  a === b || (a.cut === b.cut && (a.cut === 'no' || (a.cut === 'zone' && zones[a.id] === zones[b.id])));

/**
 * Returns the standbys that stream from `source`. A former primary keeps the standbys on its side of a network
 * partition, unless it can reach the new primary or Patroni chooses the voters.
 */
export function findStreamingStandbys(config: Config, cluster: Cluster, source: Server): Server[] {
  if (source.role === 'former' && (config.patroniChoosesVoters || areLinked(config, source, getPrimary(cluster)))) {
    return [];
  }
  return cluster.servers.filter(
    (server) => server.role === 'standby' && server.status === 'up' && areLinked(config, source, server),
  );
}

/** Returns the standbys whose replies currently count towards a commit on `source`. */
export function findSyncStandbys(config: Config, cluster: Cluster, source: Server): Server[] {
  const voters = findStreamingStandbys(config, cluster, source).filter(({ isVoter }) => isVoter);
  return config.isQuorum ? voters : voters.slice(0, cluster.needed);
}

/** Returns how many standbys have to reply before a commit on `source` returns. */
export function countRepliesNeeded(config: Config, { needed }: Cluster, source: Server): number {
  if (!waitsForStandbys(config.commit)) return 0;
  // The changes that Patroni makes after a failover never reach the former primary.
  return source.role === 'former' ? config.initialRepliesNeeded : needed;
}

/**
 * Returns the servers that accept writes. That includes a former primary that's still up, because clients can still
 * find it.
 */
export const findWritableServers = ({ servers }: Cluster): readonly Server[] =>
  servers.filter(({ role, status }) => role !== 'standby' && status === 'up');

/** Returns the servers that a read may go to, according to `config.reads`. */
export function findReadableServers(config: Config, cluster: Cluster): readonly Server[] {
  if (config.reads === 'sync' && !config.patroniChoosesVoters) {
    return findSyncStandbys(config, cluster, getPrimary(cluster));
  }
  if (config.reads === 'primary') return findWritableServers(cluster);
  return cluster.servers.filter(
    ({ role, status, isVoter }) => role === 'standby' && status === 'up' && (isVoter || config.reads === 'standby'),
  );
}

/** Whether a read on this server sees the write. A standby has to replay it first. */
export const isWriteVisible = ({ role, wal }: Server): boolean =>
  role === 'standby' ? wal === walStages.applied : wal !== walStages.missing;

/** Whether the server can no longer affect the run, so it doesn't matter how it failed or what else happens to it. */
export function hasDroppedOut({ reads }: Config, { role, status, cut, wal }: Server): boolean {
  if (wal !== walStages.missing) return false;
  return status === 'out' || status === 'gone' || (role === 'standby' && cut === 'alone' && reads === 'primary');
}
