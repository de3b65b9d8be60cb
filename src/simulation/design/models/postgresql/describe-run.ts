/** The moves and the outcomes of the PostgreSQL model as sentences. */
import { capitalise } from '#base/capitalise.ts';
import { zoneName } from '#simulation/design/zones.ts';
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

const joined = (names: readonly string[]): string => names.join(', ').replace(/, ([^,]+)$/, ' and $1');
const listed = (ids: readonly number[]): string => joined(ids.map(postgresServerName));
const managerOf = ({ failover }: Config): string => (failover === 'cnpg' ? 'CloudNativePG' : 'Patroni');
const dcsWords = { crash: 'crashes', powerLoss: 'loses power', lostDisk: 'loses its disk', cut: 'is cut off' };

export function describePostgresMove(config: Config, cluster: Cluster, move: Move): string {
  if (move.kind === 'chooseVoters') return votersSentence(config, cluster, move.voters);
  if (move.kind === 'dcsFails') {
    return `${cluster.dcsLeft === DCS_SERVERS ? 'One' : 'Another'} of etcd’s three servers ${dcsWords[move.fault]}`;
  }
  if ('zone' in move) return zoneSentence(config, cluster, move);
  return serverSentence(config, cluster, move.kind, cluster.servers[move.server] as Server);
}

function zoneSentence(config: Config, { dcsZone }: Cluster, { kind, zone, hasDcs }: ZoneMove): string {
  const parts = config.zones.flatMap((each, id) => (each === zone ? postgresServerName(id) : []));
  const isOnlyZone = !config.zones.includes(1);
  const hasMajority = config.dcs === 'zone' && (hasDcs === true || isOnlyZone || zone === dcsZone);
  if (hasMajority) parts.push('etcd’s majority');
  if (config.dcs === 'apart') parts.push('one of etcd’s three servers');
  const elsewhere = config.dcs === 'zone' && !hasMajority ? ', while etcd’s majority is in another zone' : '';
  if (kind === 'lostZone') return `${zoneName(zone)} is permanently lost, along with ${joined(parts)}${elsewhere}`;
  return `A network partition cuts off ${zoneName(zone)}, which contains ${joined(parts)}${elsewhere}`;
}

const roleWords = { former: 'the old primary', primary: 'the primary', standby: 'standby' };

function serverSentence(config: Config, cluster: Cluster, kind: ServerMove['kind'], server: Server): string {
  const name = postgresServerName(server.id);
  const roleAndName = `${roleWords[server.role]} ${name}`;
  switch (kind) {
    case 'write':
      return `The client commits a write on ${roleAndName}, which ${config.commit === 'off' ? 'keeps it in memory for now' : 'flushes it to disk'}`;
    case 'copy':
      return `${name} receives the write, ${copyWords[config.commit] ?? 'flushes it to disk'}, and replies`;
    case 'confirm':
      return confirmSentence(config, cluster, server);
    case 'cancel':
      return `The wait for a standby is cancelled, so ${name} reports success with only a warning`;
    case 'read':
      return `The client reads from ${roleAndName} and doesn’t see its write`;
    case 'stall':
      return stallSentence(config, cluster, server);
    case 'crash':
      return `${capitalise(roleAndName)} crashes${unflushedWords(server, walStages.written)}`;
    case 'powerLoss':
      return `${capitalise(roleAndName)} loses power${unflushedWords(server, walStages.flushed)}`;
    case 'lostDisk':
      return `${capitalise(roleAndName)} loses its disk`;
    case 'cut':
      return `A network partition cuts ${roleAndName} off from the other servers`;
    case 'hang':
      return `Patroni hangs on ${name} while PostgreSQL keeps running, so the leader key expires`;
    case 'restart':
      return restartSentence(server);
    case 'lag':
      return `During a bulk load on ${name}, every standby falls further behind than maximum_lag_on_failover`;
    case 'startEmpty':
      return `${name} is restarted on an empty volume, creates a new database and accepts connections again`;
    case 'promote':
      return promotionSentence(config, cluster, name);
  }
}

function confirmSentence(config: Config, cluster: Cluster, server: Server): string {
  const confirmation = `${postgresServerName(server.id)} acknowledges the write`;
  if (countRepliesNeeded(config, cluster, server) > 0 || cluster.servers.length === 1) return confirmation;
  return `${confirmation} before any standby has it`;
}

function stallSentence(config: Config, cluster: Cluster, { id, status }: Server): string {
  if (status !== 'up' || willPrimaryStepDown(config, cluster))
    return 'The client tries to write, but can’t find a primary';
  return `The client tries to write, but its commit on ${postgresServerName(id)} never returns`;
}

/** `safeStage` is how far the write must have come to survive the fault. */
const unflushedWords = ({ wal }: Server, safeStage: number): string =>
  wal !== walStages.missing && wal < safeStage ? ' before the write is flushed' : '';

function restartSentence({ id, role, wal }: Server): string {
  const restart = `${postgresServerName(id)} restarts`;
  if (role === 'former') return `${restart} and still acts as a primary`;
  if (wal === walStages.missing) return `${restart} without the write`;
  return `${restart} and serves reads before it has replayed all of its WAL`;
}

const copyWords: Readonly<Record<string, string>> = {
  remote_write: 'hands it to the operating system without a flush',
  remote_apply: 'flushes and replays it',
};

function votersSentence(config: Config, cluster: Cluster, voters: readonly number[]): string {
  if (voters.length === 0) return `${managerOf(config)} can’t find a standby, so it disables synchronous replication`;
  const who = `${listed(voters)} the ${voters.length > 1 ? 'synchronous standbys' : 'only synchronous standby'}`;
  return `${managerOf(config)} makes ${who}${config.isManaged && getPrimary(cluster).wal >= walStages.flushed ? ', once the write has been replicated there' : ''}`;
}

function promotionSentence(config: Config, cluster: Cluster, name: string): string {
  const { id, status, isHung } = getPrimary(cluster);
  const old = postgresServerName(id);
  if (config.failover === 'patroni') {
    return `${status === 'up' && !isHung ? `${old} can’t renew its leader key and steps down, and ` : ''}Patroni promotes ${name}`;
  }
  if (config.failover === 'cnpg') {
    const fate = willPrimaryStepDown(config, cluster)
      ? 'is isolated and shuts down'
      : 'can still reach another instance and keeps running';
    return `${status === 'up' ? `${old} ${fate}, and ` : ''}CloudNativePG promotes ${name}`;
  }
  const fences = config.isFenced && status === 'up' ? `shuts ${old} down and ` : '';
  if (config.failover === 'hand') return `An operator ${fences}promotes ${name}`;
  if (config.isByHand) return `An operator ${fences}promotes ${name}, because no reachable standby is further ahead`;
  return `The failover tool ${fences}promotes ${name}, because no standby it can reach is further ahead`;
}

export function describePostgresLoss(config: Config, cluster: Cluster): string {
  const promotion = config.isManaged ? promotionRule(cluster) : '';
  return [whereWriteIs(cluster), whyAcknowledgedEarly(config, cluster), promotion].filter(Boolean).join(' ');
}

/** Empty unless a wait was cancelled, or the primary confirmed alone although a manager chooses its standbys. */
function whyAcknowledgedEarly(config: Config, cluster: Cluster): string {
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

function promotionRule(cluster: Cluster): string {
  const { id, status } = getPrimary(cluster);
  const rule = 'Patroni never automatically promotes a standby that wasn’t synchronous, even without strict mode';
  return status === 'up' ? `${rule}, and ${postgresServerName(id)} was synchronous.` : `${rule}.`;
}

function whereWriteIs(cluster: Cluster): string {
  const holders = cluster.servers.filter(({ wal }) => wal !== walStages.missing).map(({ id }) => id);
  if (holders.length === 0) return 'The write was acknowledged, but no server has it any more.';
  if (cluster.hasStartedEmpty) {
    return `The primary has none of the old data. The write is still on ${listed(holders)}, but no standby can follow the new database, so you must give up either the old data or the writes since the restart.`;
  }
  return `The new primary ${postgresServerName(getPrimary(cluster).id)} doesn’t have the acknowledged write. The write exists only on ${listed(holders)}, and is erased when ${holders.length > 1 ? 'those servers are' : 'that server is'} rewound or rebuilt to rejoin the cluster.`;
}

export function describePostgresStaleRead(cluster: Cluster): string {
  const { id, role, wal } = cluster.servers[cluster.at ?? 0] as Server;
  const lag = wal === walStages.missing ? 'hasn’t received it yet' : 'hasn’t replayed it from its WAL yet';
  const reason = role === 'standby' ? lag : 'doesn’t know it’s been replaced and serves stale data';
  return `The write was acknowledged before the read began, but ${postgresServerName(id)} ${reason}.`;
}

export function describePostgresOutage(config: Config, cluster: Cluster): string {
  const primary = getPrimary(cluster);
  const hasNoDcs = cluster.dcsLeft < DCS_MAJORITY || cluster.dcsZone !== null || config.dcs === 'servers';
  const isAdrift = hasNoDcs && !cluster.servers.some((one) => reachesArbiter(config, cluster, one));
  if (isAdrift && config.failover === 'patroni' && !primary.isHung) {
    return 'Without an etcd majority, no server can hold the leader key, so Patroni won’t let any of them be the primary.';
  }
  if (primary.status === 'up' && !willPrimaryStepDown(config, cluster)) {
    const connected = findSyncStandbys(config, cluster, primary).length;
    return `Every commit waits for ${cluster.needed === 1 ? 'a synchronous standby' : `${cluster.needed} synchronous standbys`}, but ${connected === 0 ? 'none' : `only ${connected}`} can reply. PostgreSQL has no timeout for this wait.`;
  }
  if (findPromotableStandbys(config, cluster).length > 0)
    return 'Nothing can be written until an operator promotes a standby.';
  if (isAdrift) return 'Without an etcd majority, no standby can be promoted.';
  if (
    !cluster.servers.some((one) => one.role === 'standby' && reachesArbiter(config, cluster, one)) ||
    config.dcs === 'none'
  ) {
    return 'No standby takes over, so nothing can be written until someone repairs a server.';
  }
  return cluster.isLagging
    ? 'Patroni won’t promote a standby that’s this far behind, so nothing can be written until the primary is back or someone forces a failover.'
    : `${managerOf(config)} won’t promote a standby, because it can’t be sure that any reachable standby has every acknowledged write.`;
}
