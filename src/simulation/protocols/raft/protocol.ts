/**
 * A message-level model of Raft's leader election and log replication (Ongaro & Ousterhout 2014, figure 2). It doesn't
 * include membership changes, snapshots, client redirects or a new leader's no-op entry (§8). There's no state machine
 * either, since it would just apply the committed entries.
 */
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { endQuorumCheck, isInLease } from './check-quorum.ts';
import { bootClient, stepClient } from './client.ts';
import { receiveRequestVote, receiveVote, startElection } from './election.ts';
import { raftLabels } from './labels.ts';
import type { Raft, RaftMessage, RaftTimer } from './messages.ts';
import { receivePreVote, receivePreVoteReply, startPreVote } from './pre-vote.ts';
import { appendRequest, receiveAppendEntries, receiveAppendEntriesReply, sendHeartbeat } from './replication.ts';
import {
  becomeFollower,
  bootServer,
  finishServerStep,
  quorumSize,
  type RaftOptions,
  type ServerDraft,
} from './server.ts';

export function raft(options: RaftOptions): Raft {
  return {
    name: 'Raft',
    newDisk: () => ({ currentTerm: 0, votedFor: null, log: [] }),
    boot: (durable, { self }) => (self < options.servers ? bootServer(durable, options, self) : bootClient()),
    step: (durable, volatile, event, { self }) => {
      if (volatile.role === 'client') return stepClient(options.servers, durable, volatile, event);
      const server: ServerDraft = { self, options, effects: [], ...durable, ...volatile };
      if (event.kind === 'message') onMessage(server, event.from, event.message);
      else if (event.kind === 'timer') onTimer(server, event.timer);
      return finishServerStep(server, durable);
    },
    labels: raftLabels(options.servers, quorumSize(options)),
  };
}

function onTimer(server: ServerDraft, timer: RaftTimer): void {
  if (timer === 'election') (server.options.preVote ? startPreVote : startElection)(server);
  else if (timer === 'lease') server.hasLease = undefined;
  else if (timer === 'quorum') endQuorumCheck(server);
  else sendHeartbeat(server);
}

/**
 * A server that sees a newer term becomes a follower in that term before it handles the message (§5.1). Pre-vote
 * requests and granted pre-votes are exceptions, because their term hasn't started yet.
 */
function onMessage(server: ServerDraft, from: NodeId, message: RaftMessage): void {
  if ('term' in message && message.term > server.currentTerm) {
    // While its lease lasts, a server ignores `RequestVote` and `PreVote`, the only messages with a `lastLogIndex`.
    if ('lastLogIndex' in message && isInLease(server)) return;
    const isTermOnlyProposed = message.kind === 'PreVote' || (message.kind === 'PreVoteReply' && message.voteGranted);
    if (!isTermOnlyProposed) becomeFollower(server, message.term);
  }
  switch (message.kind) {
    case 'PreVote':
      return receivePreVote(server, from, message);
    case 'PreVoteReply':
      return receivePreVoteReply(server, from, message);
    case 'RequestVote':
      return receiveRequestVote(server, from, message);
    case 'Vote':
      return receiveVote(server, from, message);
    case 'AppendEntries':
      return receiveAppendEntries(server, from, message);
    case 'AppendEntriesReply':
      return receiveAppendEntriesReply(server, from, message);
    case 'ClientRequest':
      return appendRequest(server, from, message);
    case 'ClientReply':
      return;
  }
}
