/**
 * Pre-Vote as implemented in etcd (etcd-io/raft, raft.go; Ongaro 2014, §9.6). Before starting an election, a server
 * asks whether it could win. Neither the request nor a granted pre-vote changes any server's term or vote.
 *
 * This follows etcd at commit cdfbeed, except that our real elections keep the paper's rules. Unlike in etcd:
 * - A candidate that's rejected by a majority waits for its timer, instead of becoming a follower immediately.
 * - A vote request from an older term is rejected rather than ignored.
 * - A server that knows the current leader can still grant a real vote, if it hasn't voted in this term.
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
  const lastEntryFields = { lastLogIndex: log.length, lastLogTerm: termAt(log, log.length) };
  sendToPeers(server, () => ({ kind: 'PreVote', term: currentTerm + 1, ...lastEntryFields }));
}

/** A granted pre-vote carries the proposed term, and a rejection carries the server's current term. */
export function receivePreVote(server: ServerDraft, from: NodeId, request: RaftMessageOfKind<'PreVote'>): void {
  const { currentTerm, votedFor, leader } = server;
  // For its current term, the server only grants a pre-vote if it has already voted for the sender, or has neither
  // voted nor heard from a leader.
  const isVoteAvailable = votedFor === from || (votedFor === null && leader === undefined);
  const canVote = request.term > currentTerm || (request.term === currentTerm && isVoteAvailable);
  const voteGranted = canVote && isCandidateLogUpToDate(server, request);
  const term = voteGranted ? request.term : currentTerm;
  server.effects.push(send(from, { kind: 'PreVoteReply', term, voteGranted }));
}

/** Counts each server's pre-vote for the next term once, and starts the real election when there's a quorum. */
export function receivePreVoteReply(server: ServerDraft, from: NodeId, reply: RaftMessageOfKind<'PreVoteReply'>): void {
  const { role, currentTerm, votes } = server;
  if (role !== 'pre-candidate' || !reply.voteGranted || reply.term !== currentTerm + 1 || votes.includes(from)) return;
  // Keep the votes sorted, so that the state doesn't depend on the order of the replies.
  server.votes = [...votes, from].toSorted((a, b) => a - b);
  if (isQuorum(server.options, server.votes.length)) startElection(server);
}
