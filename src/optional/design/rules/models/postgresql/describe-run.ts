/** Describes the moves and outcomes of a PostgreSQL run in sentences. */
import { formatList } from '#base/format-list.ts';
import { capitalise } from '#base/capitalise.ts';
import { zoneName } from '#optional/design/rules/zones.ts';
import { findPromotableStandbys, reachesArbiter, willPrimaryStepDown } from './failover.ts';
import {
  DCS_MAJORITY,
  DCS_SERVERS,
  getPrimary,
  countRepliesNeeded,
  findSyncStandbys,
  walStages,
  type Cluster,
  type Server,
} from './state.ts';
import type { Move, ServerMove, ZoneMove } from './moves.ts';
import { postgresServerName, waitsForStandbys, type Config } from './settings.ts';

const formatServerNames = (ids: readonly number[]): string => formatList(ids.map(postgresServerName));
const getManagerName = ({ failover }: Config): string => (failover === 'cnpg' ? 'CloudNativePG' : 'Patroni');
const dcsFaultPhrases = { crash: 'crashes', powerLoss: 'loses power', lostDisk: 'loses its disk', cut: 'is cut off' };

export function describePostgresMove(config: Config, cluster: Cluster, move: Move): string {
  if (move.kind === 'chooseVoters') return describeVoterChange(config, cluster, move.voters);
  if (move.kind === 'dcsFails') {
    return `${cluster.dcsLeft === DCS_SERVERS ? 'One' : 'Another'} of etcd’s three servers ${dcsFaultPhrases[move.fault]}`;
  }
  if ('zone' in move) return describeZoneFault(config, cluster, move);
  return describeServerMove(config, cluster, move.kind, cluster.servers[move.server] as Server);
}

function describeZoneFault(config: Config, { dcsZone }: Cluster, { kind, zone, hasDcs }: ZoneMove): string {
  const zoneContents = config.zones.flatMap((serverZone, id) => (serverZone === zone ? postgresServerName(id) : []));
  const isOnlyZone = !config.zones.includes(1);
  const hasMajority = config.dcs === 'zone' && (hasDcs === true || isOnlyZone || zone === dcsZone);
  if (hasMajority) zoneContents.push('etcd’s majority');
  if (config.dcs === 'apart') zoneContents.push('one of etcd’s three servers');
  const majorityNote = config.dcs === 'zone' && !hasMajority ? ', while etcd’s majority is in another zone' : '';
  if (kind === 'lostZone') {
    return `${zoneName(zone)} is permanently lost, along with ${formatList(zoneContents)}${majorityNote}`;
  }
  return `A network partition cuts off ${zoneName(zone)}, which contains ${formatList(zoneContents)}${majorityNote}`;
}

const rolePhrases = { former: 'the old primary', primary: 'the primary', standby: 'standby' };

function describeServerMove(config: Config, cluster: Cluster, kind: ServerMove['kind'], server: Server): string {
  const name = postgresServerName(server.id);
  const roleAndName = `${rolePhrases[server.role]} ${name}`;
  switch (kind) {
    case 'write':
      return `The client commits a write on ${roleAndName}, which ${config.commit === 'off' ? 'keeps it in memory for now' : 'flushes it to disk'}`;
    case 'copy':
      return `${name} receives the write, ${copyPhrases[config.commit] ?? 'flushes it to disk'}, and replies`;
    case 'confirm':
      return describeAck(config, cluster, server);
    case 'cancel':
      return `The wait for a standby is cancelled, so ${name} reports success with only a warning`;
    case 'read':
      return `The client reads from ${roleAndName} and doesn’t see its write`;
    case 'stall':
      return describeStall(config, cluster, server);
    case 'crash':
      return `${capitalise(roleAndName)} crashes${describeUnflushedWrite(server, walStages.written)}`;
    case 'powerLoss':
      return `${capitalise(roleAndName)} loses power${describeUnflushedWrite(server, walStages.flushed)}`;
    case 'lostDisk':
      return `${capitalise(roleAndName)} loses its disk`;
    case 'cut':
      return `A network partition cuts ${roleAndName} off from the other servers`;
    case 'hang':
      return `Patroni hangs on ${name} while PostgreSQL keeps running, so the leader key expires`;
    case 'restart':
      return describeRestart(server);
    case 'lag':
      return `During a bulk load on ${name}, every standby falls further behind than maximum_lag_on_failover`;
    case 'startEmpty':
      return `${name} is restarted on an empty volume, creates a new database and accepts connections again`;
    case 'promote':
      return describePromotion(config, cluster, name);
  }
}

function describeAck(config: Config, cluster: Cluster, server: Server): string {
  const ackClause = `${postgresServerName(server.id)} acknowledges the write`;
  if (countRepliesNeeded(config, cluster, server) > 0 || cluster.servers.length === 1) return ackClause;
  return `${ackClause} before any standby has it`;
}

function describeStall(config: Config, cluster: Cluster, { id, status }: Server): string {
  if (status !== 'up' || willPrimaryStepDown(config, cluster)) {
    return 'The client tries to write, but can’t find a primary';
  }
  return `The client tries to write, but its commit on ${postgresServerName(id)} never returns`;
}

/** `safeStage` is the WAL stage that the write must have reached to survive the fault. */
const describeUnflushedWrite = ({ wal }: Server, safeStage: number): string =>
  wal !== walStages.missing && wal < safeStage ? ' before the write is flushed' : '';

function describeRestart({ id, role, wal }: Server): string {
  const restartClause = `${postgresServerName(id)} restarts`;
  if (role === 'former') return `${restartClause} and still acts as a primary`;
  if (wal === walStages.missing) return `${restartClause} without the write`;
  return `${restartClause} and serves reads before it has replayed all of its WAL`;
}

const copyPhrases: Readonly<Record<string, string>> = {
  remote_write: 'hands it to the operating system without a flush',
  remote_apply: 'flushes and replays it',
};

function describeVoterChange(config: Config, cluster: Cluster, voters: readonly number[]): string {
  if (voters.length === 0) {
    return `${getManagerName(config)} can’t find a standby, so it disables synchronous replication`;
  }
  const votersPhrase = `${formatServerNames(voters)} the ${voters.length > 1 ? 'synchronous standbys' : 'only synchronous standby'}`;
  return `${getManagerName(config)} makes ${votersPhrase}${config.patroniChoosesVoters && getPrimary(cluster).wal >= walStages.flushed ? ', once the write has been replicated there' : ''}`;
}

function describePromotion(config: Config, cluster: Cluster, name: string): string {
  const { id, status, isHung } = getPrimary(cluster);
  const oldPrimaryName = postgresServerName(id);
  if (config.failover === 'patroni') {
    return `${status === 'up' && !isHung ? `${oldPrimaryName} can’t renew its leader key and steps down, and ` : ''}Patroni promotes ${name}`;
  }
  if (config.failover === 'cnpg') {
    const oldPrimaryFate = willPrimaryStepDown(config, cluster)
      ? 'is isolated and shuts down'
      : 'can still reach another instance and keeps running';
    return `${status === 'up' ? `${oldPrimaryName} ${oldPrimaryFate}, and ` : ''}CloudNativePG promotes ${name}`;
  }
  const fencingClause = config.isFenced && status === 'up' ? `shuts ${oldPrimaryName} down and ` : '';
  if (config.failover === 'hand') return `An operator ${fencingClause}promotes ${name}`;
  if (config.isManualFailover) {
    return `An operator ${fencingClause}promotes ${name}, because no reachable standby is further ahead`;
  }
  return `The failover tool ${fencingClause}promotes ${name}, because no standby it can reach is further ahead`;
}

/**
 * Explains a lost write: where it is now, why it was acknowledged too early, and Patroni's promotion rule if it
 * applies.
 */
export function describePostgresLoss(config: Config, cluster: Cluster): string {
  const promotionRule = config.patroniChoosesVoters ? describePromotionRule(cluster) : '';
  return [describeWriteLocation(cluster), explainEarlyAck(config, cluster), promotionRule].filter(Boolean).join(' ');
}

/**
 * Explains why the write was acknowledged before it was safe. It only does so if a wait was cancelled, or if the
 * primary acknowledged the write alone even though Patroni or CloudNativePG chooses its synchronous standbys. Otherwise
 * it returns an empty string.
 */
function explainEarlyAck(config: Config, cluster: Cluster): string {
  const { id, status } = getPrimary(cluster);
  if (cluster.confirmedBy === 'cancelling') {
    const target = status === 'up' && !cluster.hasStartedEmpty ? postgresServerName(id) : 'enough standbys';
    return `The acknowledgement went out before ${target} had the write, because the wait for replication was cancelled.`;
  }
  if (cluster.confirmedBy !== 'primaryAlone' || !config.dropsVoters) return '';
  return waitsForStandbys(config.commit)
    ? 'The acknowledgement went out before any standby had the write, because synchronous replication had been disabled when no standby was available.'
    : `The acknowledgement went out before any standby had the write, because \`synchronous_commit = ${config.commit}\` doesn’t wait for any standby.`;
}

function describePromotionRule(cluster: Cluster): string {
  const { id, status } = getPrimary(cluster);
  const rule = 'Patroni never automatically promotes a standby that wasn’t synchronous, even without strict mode';
  return status === 'up' ? `${rule}, and ${postgresServerName(id)} was synchronous.` : `${rule}.`;
}

function describeWriteLocation(cluster: Cluster): string {
  const serversWithWrite = cluster.servers.filter(({ wal }) => wal !== walStages.missing).map(({ id }) => id);
  if (serversWithWrite.length === 0) return 'The write was acknowledged, but no server has it any more.';
  if (cluster.hasStartedEmpty) {
    return `The primary has none of the old data. The write is still on ${formatServerNames(serversWithWrite)}, but no standby can follow the new database, so you must give up either the old data or the writes since the restart.`;
  }
  return `The new primary ${postgresServerName(getPrimary(cluster).id)} doesn’t have the acknowledged write. The write exists only on ${formatServerNames(serversWithWrite)}, and is erased when ${serversWithWrite.length > 1 ? 'those servers are' : 'that server is'} rewound or rebuilt to rejoin the cluster.`;
}

export function describePostgresStaleRead(cluster: Cluster): string {
  const { id, role, wal } = cluster.servers[cluster.at ?? 0] as Server;
  const lagReason = wal === walStages.missing ? 'hasn’t received it yet' : 'hasn’t replayed it from its WAL yet';
  const reason = role === 'standby' ? lagReason : 'doesn’t know it’s been replaced and serves stale data';
  return `The write was acknowledged before the read began, but ${postgresServerName(id)} ${reason}.`;
}

/** Explains why writes have stopped. Several reasons can apply at once, and the first one that matches is used. */
export function describePostgresOutage(config: Config, cluster: Cluster): string {
  const primary = getPrimary(cluster);
  const mayLackDcsMajority = cluster.dcsLeft < DCS_MAJORITY || cluster.dcsZone !== null || config.dcs === 'servers';
  const isDcsUnreachable =
    mayLackDcsMajority && !cluster.servers.some((server) => reachesArbiter(config, cluster, server));
  if (isDcsUnreachable && config.failover === 'patroni' && !primary.isHung) {
    return 'Without an etcd majority, no server can hold the leader key, so Patroni won’t let any of them be the primary.';
  }
  if (primary.status === 'up' && !willPrimaryStepDown(config, cluster)) {
    const connectedCount = findSyncStandbys(config, cluster, primary).length;
    return `Every commit waits for ${cluster.needed === 1 ? 'a synchronous standby' : `${cluster.needed} synchronous standbys`}, but ${connectedCount === 0 ? 'none' : `only ${connectedCount}`} can reply. PostgreSQL has no timeout for this wait.`;
  }
  if (findPromotableStandbys(config, cluster).length > 0) {
    return 'Nothing can be written until an operator promotes a standby.';
  }
  if (isDcsUnreachable) return 'Without an etcd majority, no standby can be promoted.';
  if (
    !cluster.servers.some((server) => server.role === 'standby' && reachesArbiter(config, cluster, server)) ||
    config.dcs === 'none'
  ) {
    return 'No standby takes over, so nothing can be written until someone repairs a server.';
  }
  return cluster.isLagging
    ? 'Patroni won’t promote a standby that’s this far behind, so nothing can be written until the primary is back or someone forces a failover.'
    : `${getManagerName(config)} won’t promote a standby, because it can’t be sure that any reachable standby has every acknowledged write.`;
}
