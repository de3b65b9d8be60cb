/**
 * Pre-Vote as etcd has it (etcd-io/raft, raft.go; Ongaro 2014, §9.6). A server first asks whether it could win an
 * election, and neither the question nor a yes changes anybody's term or vote.
 *
 * This follows etcd at cdfbeed except in three ways, which keep the paper's rules for plain Raft. A candidate that a
 * majority refuses waits for its timer instead of becoming a follower at once, a request for a vote from an older term is
 * refused instead of ignored, and a server that knows its term's leader may still give its unused vote.
 */
import { send } from '#simulation/simulator/effects.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { isCandidateLogUpToDate, startElection } from './election.ts';
import type { RaftMessageOfKind } from './messages.ts';
import { forgetLeader, isQuorum, resetElectionTimer, sendToPeers, termAt, type ServerDraft } from './server.ts';

export function startPreVote(server: ServerDraft): void {
  const { self, currentTerm, log } = server;
  server.role = 'pre-candidate';
  server.votes = [self];
  forgetLeader(server);
  resetElectionTimer(server);
  const last = { lastLogIndex: log.length, lastLogTerm: termAt(log, log.length) };
  sendToPeers(server, () => ({ kind: 'PreVote', term: currentTerm + 1, ...last }));
}

/** A yes carries the term that was asked about, and a no carries the server's own. */
export function receivePreVote(server: ServerDraft, from: NodeId, request: RaftMessageOfKind<'PreVote'>): void {
  const { currentTerm, votedFor, leader } = server;
  const isFree = votedFor === from || (votedFor === null && leader === undefined);
  const canVote = request.term > currentTerm || (request.term === currentTerm && isFree);
  const voteGranted = canVote && isCandidateLogUpToDate(server, request);
  const term = voteGranted ? request.term : currentTerm;
  server.effects.push(send(from, { kind: 'PreVoteReply', term, voteGranted }));
}

export function receivePreVoteReply(server: ServerDraft, from: NodeId, reply: RaftMessageOfKind<'PreVoteReply'>): void {
  const { role, currentTerm, votes } = server;
  if (role !== 'pre-candidate' || !reply.voteGranted || reply.term !== currentTerm + 1 || votes.includes(from)) return;
  server.votes = [...votes, from].toSorted((one, other) => one - other);
  if (isQuorum(server.options, server.votes.length)) startElection(server);
}
