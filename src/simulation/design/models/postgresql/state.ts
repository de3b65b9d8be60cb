/** The state of a PostgreSQL cluster around one write, and what follows from it: who can reply and be read. */
import { waitsForStandbys, type Config } from './settings.ts';

/** How far the write has come on a server. A primary with `synchronous_commit = off` has it only in its own memory. */
export const walStages = { missing: 0, inMemory: 1, written: 2, flushed: 3, applied: 4 } as const;

/** The etcd of Patroni or Kubernetes, which the code calls the DCS as Patroni does. */
export const DCS_SERVERS = 3;
export const DCS_MAJORITY = 2;

export interface Server {
  readonly id: number;
  /** A former primary has been replaced, whether it knows that or not. */
  readonly role: 'primary' | 'standby' | 'former';
  /**
   * Only a server that is `down` may start again. One that is `out` has crashed too, but its return could do no harm. A
   * stopped server was fenced or demoted, and one that is gone has lost its disk. So has an `empty` one, but it may
   * start again with a new database.
   */
  readonly status: 'up' | 'down' | 'out' | 'stopped' | 'gone' | 'empty';
  /** Whether it is cut off alone, or together with its zone. Clients may still reach it. */
  readonly cut: 'no' | 'alone' | 'zone';
  readonly wal: number;
  /** Whether it is named in `synchronous_standby_names`. */
  readonly isVoter: boolean;
  /** Whether its Patroni hangs while PostgreSQL runs on. */
  readonly isHung: boolean;
}

export interface Cluster {
  readonly servers: readonly Server[];
  /** How many replies a commit needs. Only Patroni and CloudNativePG change this. */
  readonly needed: number;
  readonly client: 'idle' | 'waiting' | 'confirmed' | 'blocked' | 'missed';
  /** The server that the client is waiting for, or whose answer lacked the write. */
  readonly at: number | null;
  /** How many of etcd's three servers run and reach each other. */
  readonly dcsLeft: number;
  /** The zone that is cut off with etcd's majority in it. */
  readonly dcsZone: number | null;
  /** Whether all standbys are further behind than `maximum_lag_on_failover`. */
  readonly isLagging: boolean;
  /** Whether the primary has created a new database in place of the one that it lost. */
  readonly hasStartedEmpty: boolean;
  /** Why the client was told of success. Only the story needs it, so it is no part of a state's key. */
  readonly confirmedBy: 'replies' | 'cancelling' | 'primaryAlone' | null;
}

export function initialPostgresCluster({ zones, voters, needed }: Config): Cluster {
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
    needed,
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

/** The stage that a standby must report before a commit returns. */
export function requiredWalStage({ commit }: Config): number {
  if (commit === 'remote_write') return walStages.written;
  return commit === 'remote_apply' ? walStages.applied : walStages.flushed;
}

export const areLinked = ({ zones }: Config, one: Server, other: Server): boolean =>
  one === other ||
  (one.cut === other.cut && (one.cut === 'no' || (one.cut === 'zone' && zones[one.id] === zones[other.id])));

/** The standbys that stream from a server. A former primary keeps only those that cannot reach the new one. */
export function findStreamingStandbys(config: Config, cluster: Cluster, source: Server): Server[] {
  if (source.role === 'former' && (config.isManaged || areLinked(config, source, getPrimary(cluster)))) return [];
  return cluster.servers.filter(
    (one) => one.role === 'standby' && one.status === 'up' && areLinked(config, source, one),
  );
}

/** The standbys whose replies count now. */
export function findSyncStandbys(config: Config, cluster: Cluster, source: Server): Server[] {
  const voters = findStreamingStandbys(config, cluster, source).filter(({ isVoter }) => isVoter);
  return config.isQuorum ? voters : voters.slice(0, cluster.needed);
}

export function countRepliesNeeded(config: Config, { needed }: Cluster, source: Server): number {
  if (!waitsForStandbys(config.commit)) return 0;
  // What Patroni changes after a failover never reaches the former primary.
  return source.role === 'former' ? config.needed : needed;
}

/** The servers that take writes. Clients can still find a former primary that runs. */
export const findWritableServers = ({ servers }: Cluster): readonly Server[] =>
  servers.filter(({ role, status }) => role !== 'standby' && status === 'up');

export function findReadableServers(config: Config, cluster: Cluster): readonly Server[] {
  if (config.reads === 'sync' && !config.isManaged) return findSyncStandbys(config, cluster, getPrimary(cluster));
  if (config.reads === 'primary') return findWritableServers(cluster);
  return cluster.servers.filter(
    ({ role, status, isVoter }) => role === 'standby' && status === 'up' && (isVoter || config.reads === 'standby'),
  );
}

export const isWriteVisible = ({ role, wal }: Server): boolean =>
  role === 'standby' ? wal === walStages.applied : wal !== walStages.missing;

/** Whether it has dropped out, so that it no longer matters how, or what else happens to it. */
export function hasDroppedOut({ reads }: Config, { role, status, cut, wal }: Server): boolean {
  if (wal !== walStages.missing) return false;
  return status === 'out' || status === 'gone' || (role === 'standby' && cut === 'alone' && reads === 'primary');
}
