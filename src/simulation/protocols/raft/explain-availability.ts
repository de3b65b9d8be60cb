import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import { isLinkCut, type World } from '#simulation/simulator/world.ts';
import type { Raft } from './messages.ts';

/**
 * Explains in one sentence whether a cluster with faults has a leader that can commit, and why. Returns `null` if all
 * servers are up and can reach each other, or if the leader reaches a majority but is about to be deposed. The servers
 * are the first `serverCount` nodes.
 */
export function explainRaftAvailability(world: World<Raft>, serverCount: number): string | null {
  const majority = Math.floor(serverCount / 2) + 1;
  const upServers = Array.from({ length: serverCount }, (_, server) => server).filter(
    (server) => world.nodes[server]?.status === 'up',
  );
  /**
   * Lists the running servers that `server` can reach. This includes `server`, because it votes for itself and stores
   * its own entries.
   */
  const listReachable = (server: number): readonly number[] =>
    upServers.filter((peer) => peer === server || !isLinkCut(world, server, peer));
  const maxReachable = Math.max(0, ...upServers.map((server) => listReachable(server).length));
  if (upServers.length === serverCount && upServers.every((server) => listReachable(server).length === serverCount)) {
    return null;
  }

  const getTerm = (server: number): number => world.nodes[server]?.durable.currentTerm ?? 0;
  const leaders = upServers.filter((server) => world.nodes[server]?.volatile?.role === 'leader');
  const [newestLeader] = leaders.toSorted((a, b) => getTerm(b) - getTerm(a));
  const ofServers = `of ${numberWords[serverCount] ?? serverCount} servers`;
  const spellOut = (count: number): string => numberWords[count] ?? `${count}`;
  if (newestLeader === undefined) {
    return maxReachable < majority
      ? `No leader: no server reaches more than ${spellOut(maxReachable)} ${ofServers}, itself included, and ${spellOut(majority)} votes are needed.`
      : `No leader at the moment, but ${nodeLetter(upServers.find((server) => listReachable(server).length === maxReachable) ?? 0)} reaches ${spellOut(maxReachable)} ${ofServers}, itself included, and ${spellOut(majority)} votes are enough.`;
  }
  const reachableServers = listReachable(newestLeader);
  if (reachableServers.length < majority) {
    return `${nodeLetter(newestLeader)} cannot commit: it reaches ${spellOut(reachableServers.length)} ${ofServers}, itself included, and ${spellOut(majority)} have to store an entry.`;
  }
  // A server with a newer term is about to depose the leader.
  if (reachableServers.some((server) => getTerm(server) > getTerm(newestLeader))) return null;
  return `${nodeLetter(newestLeader)} can commit: it reaches ${spellOut(reachableServers.length)} ${ofServers}, itself included, and ${spellOut(majority)} are enough.`;
}

const numberWords: readonly string[] = ['none', 'one', 'two', 'three', 'four', 'five', 'six', 'seven'];
