/**
 * What can happen to a PostgreSQL cluster. Further copies of the write never do harm, so it only travels to the standbys
 * that a commit waits for. A fault during a commit ends like one before or after it, so nothing interrupts a commit.
 * `everyMove` does without these shortcuts, so that the laws can check them.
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
  | { readonly kind: 'write' | 'copy' | 'confirm' | 'cancel' | 'read' | 'stall' | 'lag'; readonly server: number }
  | { readonly kind: ServerFault | 'hang' | 'restart' | 'startEmpty' | 'promote'; readonly server: number }
  /** The form does not ask which zone holds etcd's majority, so the search may put it into the one that fails. */
  | { readonly kind: 'cutZone' | 'lostZone'; readonly zone: number; readonly hasDcs?: true }
  | { readonly kind: 'dcsFails'; readonly fault: ServerFault }
  | { readonly kind: 'chooseVoters'; readonly voters: readonly number[] };

export type ServerMove = Extract<Move, { server: number }>;
export type ZoneMove = Extract<Move, { zone: number }>;

const on = (kind: ServerMove['kind'], servers: readonly Server[]) =>
  servers.map(({ id }): Move => ({ kind, server: id }));

/** The moves around one write. */
export function listPostgresWriteMoves(config: Config, cluster: Cluster): readonly Move[] {
  if (cluster.client === 'waiting') return movesOfCommit(config, cluster);
  return [
    ...on('write', cluster.client === 'idle' ? findWritableServers(cluster) : []),
    ...reactions(config, cluster),
    ...restarts(cluster),
    ...faults(config, cluster),
    ...on(
      'startEmpty',
      cluster.client === 'confirmed'
        ? cluster.servers.filter(({ status, role }) => status === 'empty' && role === 'primary')
        : [],
    ),
  ];
}

/** The moves up to a read that misses a write which the primary has. A lost write is another question. */
export function listPostgresReadMoves(config: Config, cluster: Cluster): readonly Move[] {
  if (cluster.client === 'missed') return [];
  if (cluster.client !== 'confirmed') return listPostgresWriteMoves(config, cluster);
  if (getPrimary(cluster).wal === walStages.missing) return [];
  const behind = findReadableServers(config, cluster).filter((server) => !isWriteVisible(server));
  // A primary that fails from now on has the write, so only those that were replaced earlier can lack it.
  return [
    ...on('read', behind),
    ...(config.reads === 'primary' ? restarts(cluster) : listPostgresWriteMoves(config, cluster)),
  ];
}

/** The moves up to a write that cannot succeed, although everything that happens by itself has happened. */
export function listPostgresOutageMoves(config: Config, cluster: Cluster): readonly Move[] {
  if (cluster.client !== 'idle') return [];
  const automatic = config.isByHand ? [] : reactions(config, cluster);
  const isStalled = automatic.length === 0 && !canCommit(config, cluster);
  const primary = getPrimary(cluster);
  if (isStalled) return on('stall', [primary]);
  // Standbys judge their lag by the position that the primary has last published.
  const mayLag = config.limitsLag && !cluster.isLagging && !primary.isHung && reachesArbiter(config, cluster, primary);
  return [
    ...automatic,
    ...faults(config, cluster),
    ...on('lag', mayLag ? [primary] : []),
    ...dcsFaults(config, cluster),
  ];
}

/** What `movesOfWrite` and `movesOfRead` offer, and also what they leave out because it cannot matter. */
export function listAllPostgresMoves(config: Config, cluster: Cluster): readonly Move[] {
  const { client, servers, at } = cluster;
  const primary = getPrimary(cluster);
  if (client === 'missed') return [];
  const isReadable = client === 'confirmed' && primary.wal !== walStages.missing;
  const isSending = primary.status === 'up' && primary.wal >= walStages.flushed;
  return [
    ...(client === 'waiting' && servers[at ?? 0]?.status !== 'up' ? [] : listPostgresWriteMoves(config, cluster)),
    ...(client === 'waiting' ? [...reactions(config, cluster), ...faults(config, cluster)] : []),
    ...on(
      'copy',
      isSending ? findStreamingStandbys(config, cluster, primary).filter(({ wal }) => wal === walStages.missing) : [],
    ),
    ...on('read', isReadable ? findReadableServers(config, cluster).filter((server) => !isWriteVisible(server)) : []),
    ...dcsFaults(config, cluster),
  ];
}

function movesOfCommit(config: Config, cluster: Cluster): readonly Move[] {
  const source = cluster.servers[cluster.at ?? 0] as Server;
  const voters = findSyncStandbys(config, cluster, source);
  const silent = voters.filter(({ wal }) => wal === walStages.missing);
  if (voters.length - silent.length >= countRepliesNeeded(config, cluster, source)) return on('confirm', [source]);
  return [...on('copy', silent), ...on('cancel', config.trustsCancelled ? [source] : [])];
}

/** A primary that starts again before it was replaced is where it was before. */
const restarts = ({ servers }: Cluster): readonly Move[] =>
  on(
    'restart',
    servers.filter(({ status, role }) => status === 'down' && role !== 'primary'),
  );

const reactions = (config: Config, cluster: Cluster): readonly Move[] => [
  ...on('promote', findPromotableStandbys(config, cluster)),
  ...listNextVoterSets(config, cluster).map((voters): Move => ({ kind: 'chooseVoters', voters })),
];

const dcsFaults = ({ dcs }: Config, { dcsLeft }: Cluster): readonly Move[] =>
  (dcs === 'zone' || dcs === 'apart') && dcsLeft >= DCS_MAJORITY
    ? serverFaults.map((fault) => ({ kind: 'dcsFails', fault }))
    : [];

function faults(config: Config, { servers, dcsLeft, dcsZone }: Cluster): readonly Move[] {
  const { zones, failover, isFenced, dcs } = config;
  const left = servers.filter((server) => !hasDroppedOut(config, server));
  const running = left.filter(({ status }) => status === 'up');
  const linked = servers.length > 1 ? running.filter(({ cut }) => cut !== 'alone') : [];
  const mayHang = failover === 'patroni' && !isFenced ? running : [];
  const found = [
    ...on('crash', running),
    ...on('powerLoss', running),
    ...on('lostDisk', left),
    ...on('cut', linked),
    ...on(
      'hang',
      mayHang.filter(({ role, isHung }) => role === 'primary' && !isHung),
    ),
  ];
  for (const zone of new Set(zones)) {
    const inZone = left.filter(({ id }) => zones[id] === zone);
    const joined = inZone.filter(({ cut }) => cut === 'no');
    // A zone with one server only differs from that server if a part of etcd stands there too.
    const least = dcs === 'zone' || dcs === 'apart' ? 1 : 2;
    if (joined.length >= least && zones.includes(1)) found.push({ kind: 'cutZone', zone });
    if (inZone.length > 0) found.push({ kind: 'lostZone', zone });
    if (dcs === 'zone' && dcsLeft === DCS_SERVERS && dcsZone === null && zones.includes(1)) {
      found.push({ kind: 'cutZone', zone, hasDcs: true }, { kind: 'lostZone', zone, hasDcs: true });
    }
  }
  return found;
}
