/** Raft's leader election (Ongaro & Ousterhout 2014, §5.2 and §5.4.1). */
import { send } from '#simulation/simulator/effects.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { startQuorumCheck } from './check-quorum.ts';
import type { RaftMessageOfKind } from './messages.ts';
import { sendHeartbeat } from './replication.ts';
import {
  becomeCandidate,
  becomeLeader,
  isQuorum,
  resetElectionTimer,
  sendToPeers,
  isReplyCurrent,
  termAt,
  type ServerDraft,
} from './server.ts';

export function startElection(server: ServerDraft): void {
  becomeCandidate(server);
  const { self, currentTerm: term, log } = server;
  const lastLogIndex = log.length;
  const lastLogTerm = termAt(log, lastLogIndex);
  sendToPeers(server, () => ({ kind: 'RequestVote', term, lastLogIndex, lastLogTerm }));
  countVote(server, self);
}

/**
 * A server votes for at most one candidate per term, and only if the candidate's log is at least as up to date as its
 * own.
 */
export function receiveRequestVote(
  server: ServerDraft,
  candidate: NodeId,
  request: RaftMessageOfKind<'RequestVote'>,
): void {
  const { currentTerm, votedFor } = server;
  const canVoteForCandidate = votedFor === null || votedFor === candidate;
  const voteGranted = request.term === currentTerm && canVoteForCandidate && isCandidateLogUpToDate(server, request);
  if (voteGranted) {
    server.votedFor = candidate;
    resetElectionTimer(server);
  }
  server.effects.push(send(candidate, { kind: 'Vote', term: currentTerm, voteGranted }));
}

/** Whether the candidate's log is at least as up to date as the server's own. */
export function isCandidateLogUpToDate(
  { log, options }: ServerDraft,
  { lastLogIndex, lastLogTerm }: RaftMessageOfKind<'RequestVote' | 'PreVote'>,
): boolean {
  if (options.broken === 'noLogCheckOnVotes') return true;
  const ownLastTerm = termAt(log, log.length);
  return lastLogTerm === ownLastTerm ? lastLogIndex >= log.length : lastLogTerm > ownLastTerm;
}

export function receiveVote(server: ServerDraft, from: NodeId, { term, voteGranted }: RaftMessageOfKind<'Vote'>): void {
  if (isReplyCurrent(server, 'candidate', term) && voteGranted && !server.votes.includes(from)) countVote(server, from);
}

/** Records a vote, and makes the candidate the leader if it now has a quorum. */
function countVote(server: ServerDraft, from: NodeId): void {
  server.votes = [...server.votes, from].sort((a, b) => a - b);
  if (!isQuorum(server.options, server.votes.length)) return;
  becomeLeader(server);
  if (server.options.checkQuorum) startQuorumCheck(server);
  sendHeartbeat(server);
}
