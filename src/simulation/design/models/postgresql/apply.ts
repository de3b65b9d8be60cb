/** What a move does to a PostgreSQL cluster. */
import { willPrimaryStepDown } from './failover.ts';
import type { Move, ServerMove, ZoneMove } from './moves.ts';
import type { Config } from './settings.ts';
import { requiredWalStage, getPrimary, countRepliesNeeded, walStages, type Cluster, type Server } from './state.ts';

export function applyPostgresMove(config: Config, cluster: Cluster, move: Move): Cluster {
  const servers = cluster.servers.map((server) => {
    const change = changeOf(config, cluster, move, server);
    if (change === null) return server;
    // This is faster than spreading changes of so many shapes.
    const { role = server.role, status = server.status, cut = server.cut, wal = server.wal } = change;
    const { isVoter = server.isVoter, isHung = server.isHung } = change;
    return { id: server.id, role, status, cut, wal, isVoter, isHung };
  });
  const next = { ...cluster, servers };
  switch (move.kind) {
    case 'write':
      return { ...next, client: 'waiting', at: move.server };
    case 'confirm': {
      const isAlone = countRepliesNeeded(config, cluster, servers[move.server] as Server) === 0;
      return { ...next, client: 'confirmed', at: null, confirmedBy: isAlone ? 'primaryAlone' : 'replies' };
    }
    case 'cancel':
      return { ...next, client: 'confirmed', at: null, confirmedBy: 'cancelling' };
    case 'read':
      return { ...next, client: 'missed', at: move.server };
    case 'stall':
      return { ...next, client: 'blocked' };
    case 'chooseVoters':
      return { ...next, needed: Math.min(config.needed, move.voters.length) };
    case 'lag':
      return { ...next, isLagging: true };
    case 'startEmpty':
      return { ...next, hasStartedEmpty: true };
    case 'dcsFails':
      return { ...next, dcsLeft: cluster.dcsLeft - 1 };
    case 'cutZone':
    case 'lostZone':
      return { ...next, ...dcsAfter(config, cluster, move) };
    case 'promote':
      return startsAlone(config) ? { ...next, needed: 0 } : next;
    default:
      return next;
  }
}

/** A zone that does not hold etcd's majority holds one of its servers. */
function dcsAfter(
  { dcs, zones }: Config,
  { servers, dcsLeft, dcsZone }: Cluster,
  { kind, zone, hasDcs }: ZoneMove,
): Partial<Cluster> {
  if (dcs !== 'zone' && dcs !== 'apart') return {};
  if (hasDcs || zone === dcsZone) return kind === 'cutZone' ? { dcsZone: zone } : { dcsLeft: 0 };
  const wasCutOff = servers.some(({ id, cut }) => zones[id] === zone && cut === 'zone');
  return dcsZone !== null || wasCutOff ? {} : { dcsLeft: Math.max(1, dcsLeft - 1) };
}

/** Whether a new primary waits for nobody until Patroni has chosen its voters. */
const startsAlone = ({ isManaged, isStrict, isQuorum }: Config): boolean => isManaged && !isStrict && !isQuorum;

/** CloudNativePG drops a failed standby from the voters, and takes it back as soon as its pod is ready, however far behind. */
const trustsReturningStandby = ({ failover, dropsVoters }: Config): boolean => failover === 'cnpg' && dropsVoters;

const destroyed = { status: 'gone', wal: walStages.missing, isHung: false } as const;

/** `null` if the move leaves this server as it is. */
function changeOf(config: Config, cluster: Cluster, move: Move, server: Server): Partial<Server> | null {
  if ('zone' in move) return afterZoneFault(config, move, server);
  if (move.kind === 'chooseVoters') return afterChoosingVoters(config, cluster, move.voters, server);
  if (move.kind === 'promote') return afterPromotion(config, cluster, server, move.server);
  if (move.kind === 'dcsFails' || move.server !== server.id) return null;
  return afterServerMove(config, move.kind, server);
}

function afterZoneFault({ zones }: Config, { kind, zone }: ZoneMove, { id, cut }: Server): Partial<Server> | null {
  if (zones[id] !== zone) return null;
  if (kind === 'lostZone') return destroyed;
  return cut === 'no' ? { cut: 'zone' } : null;
}

/** Patroni only makes a standby a candidate for promotion once it has caught up, and CloudNativePG does not check. */
function afterChoosingVoters(
  config: Config,
  cluster: Cluster,
  voters: readonly number[],
  server: Server,
): Partial<Server> {
  const isVoter = voters.includes(server.id);
  const catchesUp = isVoter && config.isManaged && getPrimary(cluster).wal >= walStages.flushed;
  return { isVoter, wal: catchesUp ? Math.max(server.wal, requiredWalStage(config)) : server.wal };
}

function afterServerMove(config: Config, kind: ServerMove['kind'], server: Server): Partial<Server> | null {
  switch (kind) {
    case 'write':
      return { wal: config.commit === 'off' ? walStages.inMemory : walStages.flushed };
    case 'copy':
      return { wal: requiredWalStage(config) };
    case 'crash':
      return afterStopping(config, server, walStages.written);
    case 'powerLoss':
      return afterStopping(config, server, walStages.flushed);
    case 'lostDisk':
      return config.startsEmpty && server.role === 'primary' ? { ...destroyed, status: 'empty' } : destroyed;
    case 'cut':
      return { cut: 'alone' };
    case 'hang':
      return { isHung: true };
    case 'restart':
    case 'startEmpty':
      return { status: 'up' };
    default:
      return null;
  }
}

/** `safeStage` is how far the write must have come to survive the fault. */
function afterStopping(config: Config, server: Server, safeStage: number): Partial<Server> {
  // After a restart, a standby replays its log again from its last restart point.
  const wal = server.wal >= safeStage ? Math.min(server.wal, walStages.flushed) : walStages.missing;
  return { status: canReturnDoHarm(config, server) ? 'down' : 'out', isHung: false, wal };
}

function canReturnDoHarm(config: Config, { role, wal }: Server): boolean {
  if (role === 'standby') return wal !== walStages.missing || trustsReturningStandby(config);
  return config.dcs === 'none' && !config.isFenced;
}

function afterPromotion(config: Config, cluster: Cluster, server: Server, promoted: number): Partial<Server> {
  if (server.id === promoted) {
    const wal = server.wal === walStages.missing ? walStages.missing : walStages.flushed;
    return { role: 'primary', isVoter: false, wal };
  }
  if (server.role !== 'primary') return { isVoter: server.isVoter && !startsAlone(config) };
  return {
    role: 'former',
    isVoter: (config.checksQuorum || config.dropsVoters) && !startsAlone(config),
    status: statusOfReplaced(config, cluster, server),
  };
}

function statusOfReplaced(config: Config, cluster: Cluster, { status }: Server): Server['status'] {
  if (status === 'up' && (config.isFenced || willPrimaryStepDown(config, cluster))) return 'stopped';
  return status === 'empty' ? 'gone' : status;
}
