/**
 * Lists the moves that are possible in a PostgreSQL cluster, with two shortcuts. Extra copies of the write never do
 * harm, so it's only replicated to the standbys that a commit waits for. A fault during a commit has the same result as
 * one before or after it, so commits are never interrupted. `listAllPostgresMoves` doesn't take these shortcuts, so
 * that the property tests can check them.
 */
import { canCommit, listNextVoterSets, findPromotableStandbys, reachesArbiter } from './failover.ts';
import type { Config } from './settings.ts';
import {
  DCS_MAJORITY,
  DCS_SERVERS,
  hasDroppedOut,
  getPrimary,
  findReadableServers,
  countRepliesNeeded,
  isWriteVisible,
  findStreamingStandbys,
  findSyncStandbys,
  walStages,
  findWritableServers,
  type Cluster,
  type Server,
} from './state.ts';

const serverFaults = ['crash', 'powerLoss', 'lostDisk', 'cut'] as const;
type ServerFault = (typeof serverFaults)[number];

export type Move =
  /**
   * `copy` replicates the write to a standby, `confirm` acknowledges the write, `cancel` cancels the commit's wait for
   * standbys, `stall` is a write attempt that can't succeed, and `lag` is a bulk load that leaves every standby far
   * behind.
   */
  | { readonly kind: 'write' | 'copy' | 'confirm' | 'cancel' | 'read' | 'stall' | 'lag'; readonly server: number }
  /** With `hang`, Patroni hangs while PostgreSQL keeps running. `startEmpty` restarts a primary on an empty volume. */
  | { readonly kind: ServerFault | 'hang' | 'restart' | 'startEmpty' | 'promote'; readonly server: number }
  /** The form doesn't ask which zone holds etcd's majority, so the search can put it in the failing zone (`hasDcs`). */
  | { readonly kind: 'cutZone' | 'lostZone'; readonly zone: number; readonly hasDcs?: true }
  /** One of the servers of etcd (the DCS) fails. */
  | { readonly kind: 'dcsFails'; readonly fault: ServerFault }
  /** Patroni or CloudNativePG changes the voters: the standbys whose replies count towards a commit. */
  | { readonly kind: 'chooseVoters'; readonly voters: readonly number[] };

export type ServerMove = Extract<Move, { server: number }>;
export type ZoneMove = Extract<Move, { zone: number }>;

const createMoves = (kind: ServerMove['kind'], servers: readonly Server[]) =>
  servers.map(({ id }): Move => ({ kind, server: id }));

/** Lists the moves before, during and after a single write. */
export function listPostgresWriteMoves(config: Config, cluster: Cluster): readonly Move[] {
  if (cluster.client === 'waiting') return listCommitMoves(config, cluster);
  return [
    ...createMoves('write', cluster.client === 'idle' ? findWritableServers(cluster) : []),
    ...listFailoverMoves(config, cluster),
    ...listRestarts(cluster),
    ...listFaults(config, cluster),
    ...createMoves(
      'startEmpty',
      cluster.client === 'confirmed'
        ? cluster.servers.filter(({ status, role }) => status === 'empty' && role === 'primary')
        : [],
    ),
  ];
}

/** Lists the moves that lead to a read missing a write that the primary has. Lost writes are a separate question. */
export function listPostgresReadMoves(config: Config, cluster: Cluster): readonly Move[] {
  if (cluster.client === 'missed') return [];
  if (cluster.client !== 'confirmed') return listPostgresWriteMoves(config, cluster);
  if (getPrimary(cluster).wal === walStages.missing) return [];
  const staleServers = findReadableServers(config, cluster).filter((server) => !isWriteVisible(server));
  // If reads go to the primary, restarts are the only other moves worth trying. Any primary that's replaced from now on
  // has the write, so only one that was replaced earlier can serve a stale read.
  return [
    ...createMoves('read', staleServers),
    ...(config.reads === 'primary' ? listRestarts(cluster) : listPostgresWriteMoves(config, cluster)),
  ];
}

/** Lists the moves that lead to a write that can't succeed, even after all automatic recovery has finished. */
export function listPostgresOutageMoves(config: Config, cluster: Cluster): readonly Move[] {
  if (cluster.client !== 'idle') return [];
  const automaticMoves = config.isManualFailover ? [] : listFailoverMoves(config, cluster);
  const isStalled = automaticMoves.length === 0 && !canCommit(config, cluster);
  const primary = getPrimary(cluster);
  if (isStalled) return createMoves('stall', [primary]);
  // Standbys measure their lag against the WAL position that the primary last published.
  const canLag = config.limitsLag && !cluster.isLagging && !primary.isHung && reachesArbiter(config, cluster, primary);
  return [
    ...automaticMoves,
    ...listFaults(config, cluster),
    ...createMoves('lag', canLag ? [primary] : []),
    ...listDcsFaults(config, cluster),
  ];
}

/**
 * Lists the moves from `listPostgresWriteMoves` and `listPostgresReadMoves`, plus those that they omit as irrelevant.
 */
export function listAllPostgresMoves(config: Config, cluster: Cluster): readonly Move[] {
  const { client, servers, at } = cluster;
  const primary = getPrimary(cluster);
  if (client === 'missed') return [];
  const isReadable = client === 'confirmed' && primary.wal !== walStages.missing;
  const isSending = primary.status === 'up' && primary.wal >= walStages.flushed;
  return [
    ...(client === 'waiting' && servers[at ?? 0]?.status !== 'up' ? [] : listPostgresWriteMoves(config, cluster)),
    ...(client === 'waiting' ? [...listFailoverMoves(config, cluster), ...listFaults(config, cluster)] : []),
    ...createMoves(
      'copy',
      isSending ? findStreamingStandbys(config, cluster, primary).filter(({ wal }) => wal === walStages.missing) : [],
    ),
    ...createMoves(
      'read',
      isReadable ? findReadableServers(config, cluster).filter((server) => !isWriteVisible(server)) : [],
    ),
    ...listDcsFaults(config, cluster),
  ];
}

/**
 * Acknowledges the write if enough standbys have replied. Otherwise, lists the copies to the standbys that haven't, and
 * the cancellation of the wait if the client would treat that as success.
 */
function listCommitMoves(config: Config, cluster: Cluster): readonly Move[] {
  const source = cluster.servers[cluster.at ?? 0] as Server;
  const voters = findSyncStandbys(config, cluster, source);
  const pendingVoters = voters.filter(({ wal }) => wal === walStages.missing);
  if (voters.length - pendingVoters.length >= countRepliesNeeded(config, cluster, source)) {
    return createMoves('confirm', [source]);
  }
  return [...createMoves('copy', pendingVoters), ...createMoves('cancel', config.trustsCancelled ? [source] : [])];
}

/**
 * Lists the restarts of crashed servers. The current primary is excluded, because restarting it before it's been
 * replaced only leads back to the earlier state.
 */
const listRestarts = ({ servers }: Cluster): readonly Move[] =>
  createMoves(
    'restart',
    servers.filter(({ status, role }) => status === 'down' && role !== 'primary'),
  );

/** Lists the possible promotions and changes of voters. */
const listFailoverMoves = (config: Config, cluster: Cluster): readonly Move[] => [
  ...createMoves('promote', findPromotableStandbys(config, cluster)),
  ...listNextVoterSets(config, cluster).map((voters): Move => ({ kind: 'chooseVoters', voters })),
];

/** Lists the failures of a single etcd server, if etcd has its own machines and still has a majority. */
const listDcsFaults = ({ dcs }: Config, { dcsLeft }: Cluster): readonly Move[] =>
  (dcs === 'zone' || dcs === 'apart') && dcsLeft >= DCS_MAJORITY
    ? serverFaults.map((fault) => ({ kind: 'dcsFails', fault }))
    : [];

function listFaults(config: Config, { servers, dcsLeft, dcsZone }: Cluster): readonly Move[] {
  const { zones, failover, isFenced, dcs } = config;
  const remainingServers = servers.filter((server) => !hasDroppedOut(config, server));
  const runningServers = remainingServers.filter(({ status }) => status === 'up');
  const cuttableServers = servers.length > 1 ? runningServers.filter(({ cut }) => cut !== 'alone') : [];
  const hangCandidates = failover === 'patroni' && !isFenced ? runningServers : [];
  const moves = [
    ...createMoves('crash', runningServers),
    ...createMoves('powerLoss', runningServers),
    ...createMoves('lostDisk', remainingServers),
    ...createMoves('cut', cuttableServers),
    ...createMoves(
      'hang',
      hangCandidates.filter(({ role, isHung }) => role === 'primary' && !isHung),
    ),
  ];
  for (const zone of new Set(zones)) {
    const zoneServers = remainingServers.filter(({ id }) => zones[id] === zone);
    const connectedServers = zoneServers.filter(({ cut }) => cut === 'no');
    // Cutting off a zone with one server is the same as cutting off that server, unless part of etcd is in the zone
    // too.
    const minServersForZoneCut = dcs === 'zone' || dcs === 'apart' ? 1 : 2;
    // `zones.includes(1)` means that there's more than one zone.
    if (connectedServers.length >= minServersForZoneCut && zones.includes(1)) moves.push({ kind: 'cutZone', zone });
    if (zoneServers.length > 0) moves.push({ kind: 'lostZone', zone });
    if (dcs === 'zone' && dcsLeft === DCS_SERVERS && dcsZone === null && zones.includes(1)) {
      moves.push({ kind: 'cutZone', zone, hasDcs: true }, { kind: 'lostZone', zone, hasDcs: true });
    }
  }
  return moves;
}
