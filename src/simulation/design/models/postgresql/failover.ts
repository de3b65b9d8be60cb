/** Whom an operator, a tool, Patroni or CloudNativePG would demote, promote and wait for, and what follows for the write. */
import type { Config } from './settings.ts';
import {
  areLinked,
  DCS_MAJORITY,
  getPrimary,
  countRepliesNeeded,
  findStreamingStandbys,
  findSyncStandbys,
  walStages,
  type Cluster,
  type Server,
} from './state.ts';

/** Whether the server runs and reaches whoever decides on failovers. For Patroni and Kubernetes, that is a majority of etcd. */
export function reachesArbiter(config: Config, { servers, dcsLeft, dcsZone }: Cluster, server: Server): boolean {
  if (server.status !== 'up' || dcsLeft < DCS_MAJORITY) return false;
  if (dcsZone !== null) return server.cut === 'zone' && config.zones[server.id] === dcsZone;
  if (config.dcs !== 'servers') return server.cut === 'no';
  const members = servers.filter(
    (other) => (other.status === 'up' || other.status === 'stopped') && areLinked(config, server, other),
  );
  return members.length * 2 > servers.length;
}

/**
 * Whether the primary will stop by itself. Under Patroni it does so when it cannot renew its leader key, and under
 * CloudNativePG only when it reaches no other instance either.
 */
export function willPrimaryStepDown(config: Config, cluster: Cluster): boolean {
  const primary = getPrimary(cluster);
  if (primary.isHung || reachesArbiter(config, cluster, primary)) return false;
  return (
    config.failover === 'patroni' ||
    (config.failover === 'cnpg' && findStreamingStandbys(config, cluster, primary).length === 0)
  );
}

export function canCommit(config: Config, cluster: Cluster): boolean {
  const primary = getPrimary(cluster);
  if (primary.status !== 'up' || willPrimaryStepDown(config, cluster)) return false;
  return findSyncStandbys(config, cluster, primary).length >= countRepliesNeeded(config, cluster, primary);
}

/** The standbys of which one may be promoted now. */
export function findPromotableStandbys(config: Config, cluster: Cluster): readonly Server[] {
  const primary = getPrimary(cluster);
  if (config.failover === 'nobody' || cluster.isLagging) return [];
  if (reachesArbiter(config, cluster, primary) && !primary.isHung) return [];
  const candidates = cluster.servers.filter(
    (one) => one.role === 'standby' && (one.isVoter || !config.checksQuorum) && reachesArbiter(config, cluster, one),
  );
  if (config.failover === 'hand') return candidates;
  const voters = cluster.servers.filter(({ isVoter }) => isVoter);
  if (config.checksQuorum && candidates.length <= voters.length - cluster.needed) return [];
  const hasWrite = candidates.filter(({ wal }) => wal !== walStages.missing);
  return hasWrite.length > 0 ? hasWrite : candidates;
}

/** The lists of voters of which Patroni or CloudNativePG would now put one in place of the present list. */
export function listNextVoterSets(config: Config, cluster: Cluster): readonly (readonly number[])[] {
  const primary = getPrimary(cluster);
  if (!config.dropsVoters || primary.isHung || !reachesArbiter(config, cluster, primary)) return [];
  const connected = findStreamingStandbys(config, cluster, primary);
  if (config.isStrict && connected.length === 0) return [];
  const size = config.isQuorum ? connected.length : Math.min(config.needed, connected.length);
  const kept = connected.filter(({ isVoter }) => isVoter);
  if (kept.length === size && cluster.servers.filter(({ isVoter }) => isVoter).length === size) return [];
  return connected
    .reduce<Server[][]>((lists, one) => lists.flatMap((list) => [[...list, one], list]), [[]])
    .filter((list) => list.length === size && kept.every((one) => list.includes(one)))
    .map((list) => list.map(({ id }) => id));
}

/** A failed primary without the write is judged after the failover. If there is none, any copy can save the write. */
export function isWriteLost(config: Config, cluster: Cluster): boolean {
  const primary = getPrimary(cluster);
  if (cluster.client !== 'confirmed' || primary.wal !== walStages.missing) return false;
  if (primary.status === 'up') return true;
  return (
    cluster.servers.every(({ wal }) => wal === walStages.missing) &&
    findPromotableStandbys(config, cluster).length === 0
  );
}
