/** Raft's log replication, and its rule for committing entries (Ongaro & Ousterhout 2014, §5.3 and §5.4.2). */
import { send, setTimer } from '#simulation/simulator/effects.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { recordFollowerContact, recordLeaderContact } from './check-quorum.ts';
import type { RaftLogEntry, RaftMessageOfKind, RaftMessage } from './messages.ts';
import {
  becomeFollower,
  isQuorum,
  resetElectionTimer,
  sendToPeers,
  isReplyCurrent,
  termAt,
  type ServerDraft,
} from './server.ts';

/** The interval between heartbeats. It must be much shorter than the election timeout. */
export const HEARTBEAT_MS = 50;

/**
 * Sends each follower any entries that it may be missing, which is often none. If a message is lost, the next heartbeat
 * sends them again.
 */
export function sendHeartbeat(server: ServerDraft): void {
  server.effects.push(setTimer('heartbeat', HEARTBEAT_MS));
  replicate(server);
}

function replicate(server: ServerDraft): void {
  sendToPeers(server, (peer) => buildAppendEntries(server, peer));
}

function buildAppendEntries({ currentTerm, log, nextIndex, commitIndex }: ServerDraft, follower: NodeId): RaftMessage {
  const prevLogIndex = (nextIndex[follower] as number) - 1;
  return {
    kind: 'AppendEntries',
    term: currentTerm,
    prevLogIndex,
    prevLogTerm: termAt(log, prevLogIndex),
    entries: log.slice(prevLogIndex),
    leaderCommit: commitIndex,
  };
}

/**
 * Appends a client's request to the leader's log. Any other server ignores the request.
 *
 * A retry of a request that's already committed is acknowledged immediately. If the request is only in an uncommitted
 * entry from an earlier term, it's appended again, because only an entry from the current term can commit it (§5.4.2).
 */
export function appendRequest(
  server: ServerDraft,
  client: NodeId,
  { operation, value }: RaftMessageOfKind<'ClientRequest'>,
): void {
  if (server.role !== 'leader') return;
  const { log, currentTerm, commitIndex } = server;
  if (log.slice(0, commitIndex).some((entry) => entry.operation === operation)) {
    server.effects.push(send(client, { kind: 'ClientReply', operation }));
    return;
  }
  // The request is already being replicated in this term, and the client gets a reply when it's committed.
  if (log.some((entry) => entry.operation === operation && entry.term === currentTerm)) return;
  server.log = [...log, { term: currentTerm, value, client, operation }];
  replicate(server);
  advanceCommitIndex(server);
}

/**
 * Stores the leader's entries and replies with success, unless the leader's term is old or the logs don't match at
 * `prevLogIndex`.
 */
export function receiveAppendEntries(
  server: ServerDraft,
  leader: NodeId,
  message: RaftMessageOfKind<'AppendEntries'>,
): void {
  const { prevLogIndex, entries } = message;
  const { currentTerm, log } = server;
  const reply = (success: boolean, matchIndex: number): void => {
    server.effects.push(send(leader, { kind: 'AppendEntriesReply', term: currentTerm, success, matchIndex }));
  };

  if (message.term < currentTerm) return reply(false, 0);
  becomeFollower(server, currentTerm);
  resetElectionTimer(server);
  recordLeaderContact(server, leader);
  if (termAt(log, prevLogIndex) !== message.prevLogTerm) return reply(false, 0);
  // Find the first entry that's missing or conflicts, and only replace the log from there. A delayed message mustn't
  // remove entries that a newer one added.
  const firstNewOffset = entries.findIndex(({ term }, index) => term !== termAt(log, prevLogIndex + index + 1));
  if (firstNewOffset >= 0) {
    server.log = [...log.slice(0, prevLogIndex + firstNewOffset), ...entries.slice(firstNewOffset)];
  }
  const matchIndex = prevLogIndex + entries.length;
  // Entries after `matchIndex` may differ from the leader's, so they can't be marked as committed yet.
  server.commitIndex = Math.max(server.commitIndex, Math.min(message.leaderCommit, matchIndex));
  reply(true, matchIndex);
}

export function receiveAppendEntriesReply(
  server: ServerDraft,
  from: NodeId,
  { term, success, matchIndex }: RaftMessageOfKind<'AppendEntriesReply'>,
): void {
  if (!isReplyCurrent(server, 'leader', term)) return;
  recordFollowerContact(server, from);
  const knownMatchIndex = server.matchIndex[from] as number;
  const nextIndex = server.nextIndex[from] as number;
  if (success && matchIndex > knownMatchIndex) {
    server.matchIndex = server.matchIndex.with(from, matchIndex);
    server.nextIndex = server.nextIndex.with(from, matchIndex + 1);
    advanceCommitIndex(server);
  }
  // The logs don't match, so step back one entry and try again. Never step back over entries that are known to match.
  if (!success && nextIndex > knownMatchIndex + 1) {
    server.nextIndex = server.nextIndex.with(from, nextIndex - 1);
    server.effects.push(send(from, buildAppendEntries(server, from)));
  }
}

/**
 * Commits as many entries as possible, and replies to their clients.
 *
 * An entry is committed once a majority has stored it, provided that it's from the leader's current term. That also
 * commits every entry before it. Counting replicas is never enough to commit an entry from an earlier term.
 */
function advanceCommitIndex(server: ServerDraft): void {
  const { options, log, currentTerm, commitIndex, matchIndex } = server;
  // `arrayIndex` starts at 0 but match indexes start at 1, hence the `>`. The 1 in the count is the leader's own copy.
  const isCommitted = ({ term }: RaftLogEntry, arrayIndex: number): boolean =>
    (term === currentTerm || options.broken === 'commitsOldTerms') &&
    isQuorum(options, 1 + matchIndex.filter((followerMatchIndex) => followerMatchIndex > arrayIndex).length);
  const lastCommittedIndex = 1 + log.findLastIndex(isCommitted);
  server.commitIndex = Math.max(commitIndex, lastCommittedIndex);
  for (const { client, operation } of log.slice(commitIndex, lastCommittedIndex)) {
    server.effects.push(send(client, { kind: 'ClientReply', operation }));
  }
}
