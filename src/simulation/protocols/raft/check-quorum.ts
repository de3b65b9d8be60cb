/**
 * CheckQuorum as implemented in etcd (etcd-io/raft, raft.go; Ongaro 2014, §4.2.3 and §6.2). A leader steps down if it
 * stops hearing from a majority. In return, a server that has recently heard from its leader ignores vote requests.
 */
import { setTimer } from '#simulation/simulator/effects.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { becomeFollower, getElectionTimeoutRange, isQuorum, type ServerDraft } from './server.ts';

/** Whether the server ignores vote requests for newer terms. With CheckQuorum enabled, a leader always does. */
export const isInLease = ({ options, role, hasLease }: ServerDraft): boolean =>
  options.checkQuorum === true && (role === 'leader' || hasLease === true);

/**
 * Remembers the leader (for Pre-Vote) and renews the follower's lease (for CheckQuorum). The lease lasts for the
 * minimum election timeout, so it has expired by the time this server would start an election itself.
 */
export function recordLeaderContact(server: ServerDraft, leader: NodeId): void {
  const { preVote, checkQuorum } = server.options;
  if (preVote) server.leader = leader;
  if (!checkQuorum) return;
  server.hasLease = true;
  server.effects.push(setTimer('lease', getElectionTimeoutRange(server)[0]));
}

/** Notes that a follower has responded in this period. Does nothing without CheckQuorum, when `heardFrom` is absent. */
export function recordFollowerContact(server: ServerDraft, follower: NodeId): void {
  const { heardFrom } = server;
  if (heardFrom && !heardFrom.includes(follower)) {
    server.heardFrom = [...heardFrom, follower].toSorted((a, b) => a - b);
  }
}

/** Starts a new period in which the leader tracks which followers respond. */
export function startQuorumCheck(server: ServerDraft): void {
  server.heardFrom = [];
  server.effects.push(setTimer('quorum', getElectionTimeoutRange(server)[0]));
}

/** The leader stays in office if it heard from a majority in this period, counting itself. Otherwise it steps down. */
export function endQuorumCheck(server: ServerDraft): void {
  if (isQuorum(server.options, 1 + (server.heardFrom?.length ?? 0))) startQuorumCheck(server);
  else becomeFollower(server, server.currentTerm);
}
