/**
 * How a Raft leader copies its log to the followers, and when an entry is committed (Ongaro & Ousterhout 2014, §5.3 and
 * §5.4.2).
 */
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

/** The time between two heartbeats. It must be far below the election timeout. */
export const HEARTBEAT_MS = 50;

/**
 * Sends every follower the entries that it may be missing, which are often none. If a message is lost, the next
 * heartbeat makes up for it.
 */
export function sendHeartbeat(server: ServerDraft): void {
  server.effects.push(setTimer('heartbeat', HEARTBEAT_MS));
  replicate(server);
}

function replicate(server: ServerDraft): void {
  sendToPeers(server, (peer) => appendEntries(server, peer));
}

function appendEntries({ currentTerm, log, nextIndex, commitIndex }: ServerDraft, follower: NodeId): RaftMessage {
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
 * If a client repeats a request that is already committed, answer it. If an earlier leader appended the entry, append
 * it again, because only an entry of the current term can commit it (§5.4.2).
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
  if (log.some((entry) => entry.operation === operation && entry.term === currentTerm)) return;
  server.log = [...log, { term: currentTerm, value, client, operation }];
  replicate(server);
  advanceCommitIndex(server);
}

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
  // Only cut the log if there is a conflict. An old message must not remove entries that a newer one has added.
  const conflict = entries.findIndex(({ term }, index) => term !== termAt(log, prevLogIndex + index + 1));
  if (conflict >= 0) server.log = [...log.slice(0, prevLogIndex + conflict), ...entries.slice(conflict)];
  const matchIndex = prevLogIndex + entries.length;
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
  const known = server.matchIndex[from] as number;
  const next = server.nextIndex[from] as number;
  if (success && matchIndex > known) {
    server.matchIndex = server.matchIndex.with(from, matchIndex);
    server.nextIndex = server.nextIndex.with(from, matchIndex + 1);
    advanceCommitIndex(server);
  }
  if (!success && next > known + 1) {
    server.nextIndex = server.nextIndex.with(from, next - 1);
    server.effects.push(send(from, appendEntries(server, from)));
  }
}

/**
 * An entry is committed once a majority holds it and it is from the leader's own term. All entries before it are then
 * committed too. Copies alone never commit an entry of an earlier term.
 */
function advanceCommitIndex(server: ServerDraft): void {
  const { options, log, currentTerm, commitIndex, matchIndex } = server;
  const isCommitted = ({ term }: RaftLogEntry, index: number): boolean =>
    (term === currentTerm || options.broken === 'commitsOldTerms') &&
    isQuorum(options, 1 + matchIndex.filter((match) => match > index).length);
  const index = 1 + log.findLastIndex(isCommitted);
  server.commitIndex = Math.max(commitIndex, index);
  for (const { client, operation } of log.slice(commitIndex, index)) {
    server.effects.push(send(client, { kind: 'ClientReply', operation }));
  }
}
