/**
 * CheckQuorum as etcd has it (etcd-io/raft, raft.go; Ongaro 2014, §4.2.3 and §6.2). A leader that no majority answers
 * steps down. In return, a server that has just heard from its leader ignores everybody who asks for a vote.
 */
import { setTimer } from '#simulation/simulator/effects.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { becomeFollower, getElectionTimeoutRange, isQuorum, type ServerDraft } from './server.ts';

/** Whether the server ignores requests for votes in newer terms. A leader always does. */
export const isInLease = ({ options, role, hasLease }: ServerDraft): boolean =>
  options.checkQuorum === true && (role === 'leader' || hasLease === true);

/** The lease lasts for the shortest election timeout, so it has ended before this server would stand itself. */
export function recordLeaderContact(server: ServerDraft, leader: NodeId): void {
  const { preVote, checkQuorum } = server.options;
  if (preVote) server.leader = leader;
  if (!checkQuorum) return;
  server.hasLease = true;
  server.effects.push(setTimer('lease', getElectionTimeoutRange(server)[0]));
}

export function recordFollowerContact(server: ServerDraft, follower: NodeId): void {
  const { heardFrom } = server;
  if (heardFrom && !heardFrom.includes(follower)) {
    server.heardFrom = [...heardFrom, follower].toSorted((one, other) => one - other);
  }
}

/** Begins to count who answers the leader. */
export function startQuorumCheck(server: ServerDraft): void {
  server.heardFrom = [];
  server.effects.push(setTimer('quorum', getElectionTimeoutRange(server)[0]));
}

export function endQuorumCheck(server: ServerDraft): void {
  if (isQuorum(server.options, 1 + (server.heardFrom?.length ?? 0))) startQuorumCheck(server);
  else becomeFollower(server, server.currentTerm);
}
