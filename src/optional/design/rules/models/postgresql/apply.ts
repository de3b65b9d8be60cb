/** Applies a move to a PostgreSQL cluster. */
import { willPrimaryStepDown } from './failover.ts';
import type { Move, ServerMove, ZoneMove } from './moves.ts';
import type { Config } from './settings.ts';
import { requiredWalStage, getPrimary, countRepliesNeeded, walStages, type Cluster, type Server } from './state.ts';

export function applyPostgresMove(config: Config, cluster: Cluster, move: Move): Cluster {
  // Update each server first, then the cluster-wide fields.
  const servers = cluster.servers.map((server) => {
    const update = getServerUpdate(config, cluster, move, server);
    if (update === null) return server;
    // Copying the fields explicitly is faster than spreading, because the updates have so many different object shapes.
    const { role = server.role, status = server.status, cut = server.cut, wal = server.wal } = update;
    const { isVoter = server.isVoter, isHung = server.isHung } = update;
    return { id: server.id, role, status, cut, wal, isVoter, isHung };
  });
  const nextCluster = { ...cluster, servers };
  switch (move.kind) {
    case 'write':
      return { ...nextCluster, client: 'waiting', at: move.server };
    case 'confirm': {
      const needsNoReplies = countRepliesNeeded(config, cluster, servers[move.server] as Server) === 0;
      return {
        ...nextCluster,
        client: 'confirmed',
        at: null,
        confirmedBy: needsNoReplies ? 'primaryAlone' : 'replies',
      };
    }
    case 'cancel':
      return { ...nextCluster, client: 'confirmed', at: null, confirmedBy: 'cancelling' };
    case 'read':
      return { ...nextCluster, client: 'missed', at: move.server };
    case 'stall':
      return { ...nextCluster, client: 'blocked' };
    case 'chooseVoters':
      return { ...nextCluster, needed: Math.min(config.initialRepliesNeeded, move.voters.length) };
    case 'lag':
      return { ...nextCluster, isLagging: true };
    case 'startEmpty':
      return { ...nextCluster, hasStartedEmpty: true };
    case 'dcsFails':
      return { ...nextCluster, dcsLeft: cluster.dcsLeft - 1 };
    case 'cutZone':
    case 'lostZone':
      return { ...nextCluster, ...getDcsUpdate(config, cluster, move) };
    case 'promote':
      return startsWithoutVoters(config) ? { ...nextCluster, needed: 0 } : nextCluster;
    default:
      return nextCluster;
  }
}

/**
 * Returns the effect on etcd when a zone is lost or cut off. A zone that doesn't hold etcd's majority is assumed to
 * hold one of its servers.
 */
function getDcsUpdate(
  { dcs, zones }: Config,
  { servers, dcsLeft, dcsZone }: Cluster,
  { kind, zone, hasDcs }: ZoneMove,
): Partial<Cluster> {
  if (dcs !== 'zone' && dcs !== 'apart') return {};
  // The zone holds etcd's majority: a cut isolates that majority, and a loss destroys it.
  if (hasDcs || zone === dcsZone) return kind === 'cutZone' ? { dcsZone: zone } : { dcsLeft: 0 };
  const wasCutOff = servers.some(({ id, cut }) => zones[id] === zone && cut === 'zone');
  // Otherwise etcd loses one server, unless an earlier cut has already separated this zone from the majority.
  return dcsZone !== null || wasCutOff ? {} : { dcsLeft: Math.max(1, dcsLeft - 1) };
}

/** Whether a new primary commits without waiting for any standby until Patroni has chosen its voters. */
const startsWithoutVoters = ({ patroniChoosesVoters, isStrict, isQuorum }: Config): boolean =>
  patroniChoosesVoters && !isStrict && !isQuorum;

/**
 * CloudNativePG drops a failed standby from the voters, and adds it back as soon as its pod is ready, however far
 * behind it is.
 */
const trustsReturningStandby = ({ failover, dropsVoters }: Config): boolean => failover === 'cnpg' && dropsVoters;

const destroyedServer = { status: 'gone', wal: walStages.missing, isHung: false } as const;

/** Returns `null` if the move doesn't change this server. */
function getServerUpdate(config: Config, cluster: Cluster, move: Move, server: Server): Partial<Server> | null {
  if ('zone' in move) return getZoneFaultUpdate(config, move, server);
  if (move.kind === 'chooseVoters') return getVoterUpdate(config, cluster, move.voters, server);
  if (move.kind === 'promote') return getPromotionUpdate(config, cluster, server, move.server);
  if (move.kind === 'dcsFails' || move.server !== server.id) return null;
  return getServerMoveUpdate(config, move.kind, server);
}

function getZoneFaultUpdate({ zones }: Config, { kind, zone }: ZoneMove, { id, cut }: Server): Partial<Server> | null {
  if (zones[id] !== zone) return null;
  if (kind === 'lostZone') return destroyedServer;
  return cut === 'no' ? { cut: 'zone' } : null;
}

/**
 * Patroni only makes a standby a candidate for promotion once it has caught up, whereas CloudNativePG doesn't check.
 */
function getVoterUpdate(config: Config, cluster: Cluster, voters: readonly number[], server: Server): Partial<Server> {
  const isVoter = voters.includes(server.id);
  const catchesUp = isVoter && config.patroniChoosesVoters && getPrimary(cluster).wal >= walStages.flushed;
  return { isVoter, wal: catchesUp ? Math.max(server.wal, requiredWalStage(config)) : server.wal };
}

function getServerMoveUpdate(config: Config, kind: ServerMove['kind'], server: Server): Partial<Server> | null {
  switch (kind) {
    case 'write':
      return { wal: config.commit === 'off' ? walStages.inMemory : walStages.flushed };
    case 'copy':
      return { wal: requiredWalStage(config) };
    case 'crash':
      return getCrashUpdate(config, server, walStages.written);
    case 'powerLoss':
      return getCrashUpdate(config, server, walStages.flushed);
    case 'lostDisk':
      return config.startsEmpty && server.role === 'primary'
        ? { ...destroyedServer, status: 'empty' }
        : destroyedServer;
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

/** For a crash or a power failure. `safeStage` is the WAL stage that the write must have reached to survive it. */
function getCrashUpdate(config: Config, server: Server, safeStage: number): Partial<Server> {
  // After a restart, a standby has to replay its WAL from the last restart point, so `applied` falls back to `flushed`.
  const wal = server.wal >= safeStage ? Math.min(server.wal, walStages.flushed) : walStages.missing;
  return { status: canRestartDoHarm(config, server) ? 'down' : 'out', isHung: false, wal };
}

/**
 * Whether a crashed server is worth restarting in the search. That's true of a standby that had the write or that
 * CloudNativePG would trust again, and of a primary that neither etcd nor fencing would keep from returning.
 */
function canRestartDoHarm(config: Config, { role, wal }: Server): boolean {
  if (role === 'standby') return wal !== walStages.missing || trustsReturningStandby(config);
  return config.dcs === 'none' && !config.isFenced;
}

/** Returns the change to `server` when the standby `promotedId` is promoted. It's called for every server. */
function getPromotionUpdate(config: Config, cluster: Cluster, server: Server, promotedId: number): Partial<Server> {
  if (server.id === promotedId) {
    const wal = server.wal === walStages.missing ? walStages.missing : walStages.flushed;
    return { role: 'primary', isVoter: false, wal };
  }
  if (server.role !== 'primary') return { isVoter: server.isVoter && !startsWithoutVoters(config) };
  return {
    role: 'former',
    isVoter: (config.checksQuorum || config.dropsVoters) && !startsWithoutVoters(config),
    status: getOldPrimaryStatus(config, cluster, server),
  };
}

function getOldPrimaryStatus(config: Config, cluster: Cluster, { status }: Server): Server['status'] {
  if (status === 'up' && (config.isFenced || willPrimaryStepDown(config, cluster))) return 'stopped';
  return status === 'empty' ? 'gone' : status;
}
