/**
 * The failover rules: which servers an operator, a tool, Patroni or CloudNativePG would demote, promote and wait for,
 * and what that means for the write. A voter is a standby whose replies count towards a commit, and the DCS is etcd.
 */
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

/**
 * Whether the server is up and can reach the arbiter that decides on failovers. For Patroni and Kubernetes, the arbiter
 * is a majority of etcd. Without etcd, every server that's up and not cut off reaches it.
 */
export function reachesArbiter(config: Config, { servers, dcsLeft, dcsZone }: Cluster, server: Server): boolean {
  if (server.status !== 'up' || dcsLeft < DCS_MAJORITY) return false;
  // If etcd's majority has been cut off with its zone, only servers that were cut off with that zone can reach it.
  if (dcsZone !== null) return server.cut === 'zone' && config.zones[server.id] === dcsZone;
  if (config.dcs !== 'servers') return server.cut === 'no';
  // etcd runs on the database servers, and stays up on a machine where only PostgreSQL has been stopped.
  const reachableDcsMembers = servers.filter(
    (peer) => (peer.status === 'up' || peer.status === 'stopped') && areLinked(config, server, peer),
  );
  return reachableDcsMembers.length * 2 > servers.length;
}

/**
 * Whether the primary will stop by itself. Under Patroni, it stops when it can't renew its leader key. Under
 * CloudNativePG, it only stops if it can't reach any other instance either.
 */
export function willPrimaryStepDown(config: Config, cluster: Cluster): boolean {
  const primary = getPrimary(cluster);
  if (primary.isHung || reachesArbiter(config, cluster, primary)) return false;
  return (
    config.failover === 'patroni' ||
    (config.failover === 'cnpg' && findStreamingStandbys(config, cluster, primary).length === 0)
  );
}

/** Whether the primary is up, won't step down, and can get enough replies from its synchronous standbys. */
export function canCommit(config: Config, cluster: Cluster): boolean {
  const primary = getPrimary(cluster);
  if (primary.status !== 'up' || willPrimaryStepDown(config, cluster)) return false;
  return findSyncStandbys(config, cluster, primary).length >= countRepliesNeeded(config, cluster, primary);
}

/**
 * Returns the standbys that could be promoted now. Empty if the primary doesn't need replacing or no standby qualifies.
 */
export function findPromotableStandbys(config: Config, cluster: Cluster): readonly Server[] {
  const primary = getPrimary(cluster);
  if (config.failover === 'nobody' || cluster.isLagging) return [];
  if (reachesArbiter(config, cluster, primary) && !primary.isHung) return [];
  const candidates = cluster.servers.filter(
    (server) =>
      server.role === 'standby' && (server.isVoter || !config.checksQuorum) && reachesArbiter(config, cluster, server),
  );
  // In this mode, the operator picks any standby. The other modes pick the one that's furthest ahead.
  if (config.failover === 'hand') return candidates;
  const voters = cluster.servers.filter(({ isVoter }) => isVoter);
  // With too few voters reachable, it's possible that none of them has every commit.
  if (config.checksQuorum && candidates.length <= voters.length - cluster.needed) return [];
  const candidatesWithWrite = candidates.filter(({ wal }) => wal !== walStages.missing);
  return candidatesWithWrite.length > 0 ? candidatesWithWrite : candidates;
}

/**
 * Returns every set of voters that Patroni or CloudNativePG might now switch to. Empty if the current set would stay.
 */
export function listNextVoterSets(config: Config, cluster: Cluster): readonly (readonly number[])[] {
  const primary = getPrimary(cluster);
  if (!config.dropsVoters || primary.isHung || !reachesArbiter(config, cluster, primary)) return [];
  const connectedStandbys = findStreamingStandbys(config, cluster, primary);
  if (config.isStrict && connectedStandbys.length === 0) return [];
  const voterCount = config.isQuorum
    ? connectedStandbys.length
    : Math.min(config.initialRepliesNeeded, connectedStandbys.length);
  const connectedVoters = connectedStandbys.filter(({ isVoter }) => isVoter);
  if (connectedVoters.length === voterCount && cluster.servers.filter(({ isVoter }) => isVoter).length === voterCount) {
    return [];
  }
  // Build every subset of the connected standbys, and keep those of the right size that include all the connected
  // voters.
  return connectedStandbys
    .reduce<Server[][]>((subsets, standby) => subsets.flatMap((subset) => [[...subset, standby], subset]), [[]])
    .filter((subset) => subset.length === voterCount && connectedVoters.every((voter) => subset.includes(voter)))
    .map((subset) => subset.map(({ id }) => id));
}

/**
 * Whether the acknowledged write is lost, which is the case if a running primary lacks it. If the primary has failed,
 * the result depends on the failover, so the write only counts as lost if no server has it and no promotion is
 * possible.
 */
export function isWriteLost(config: Config, cluster: Cluster): boolean {
  const primary = getPrimary(cluster);
  if (cluster.client !== 'confirmed' || primary.wal !== walStages.missing) return false;
  if (primary.status === 'up') return true;
  return (
    cluster.servers.every(({ wal }) => wal === walStages.missing) &&
    findPromotableStandbys(config, cluster).length === 0
  );
}
