import { describe, expect, it } from 'vitest';
import type { RecordedMessage, RecordedRun } from '#content/figures/record.ts';
import type { RaftLogEntry, Raft, RaftMessage } from '#simulation/protocols/raft/messages.ts';
import { raft } from '#simulation/protocols/raft/protocol.ts';
import { recordedRuns } from '../../support/records.ts';

const protocol = raft({ servers: 3 });
const recordsWithMessages = recordedRuns.filter(({ messages }) => messages);

type Server = Pick<ReturnType<Raft['step']>, 'durable' | 'volatile'>;

/** The contents of etcd's entries don't matter here, so each one becomes a placeholder client write. */
const buildEntries = (terms: readonly number[]): RaftLogEntry[] =>
  terms.map((term) => ({ term, value: '', client: 3, operation: 0 }));

/**
 * Converts a recorded message to our format. Returns `null` for heartbeats and read checks, which etcd sends
 * separately.
 */
function toRaftMessage({ atMs: _atMs, from: _from, to: _to, ...message }: RecordedMessage): RaftMessage | null {
  switch (message.kind) {
    case 'AppendEntries': {
      const { entryTerms, ...rest } = message;
      return { ...rest, entries: buildEntries(entryTerms) };
    }
    case 'RequestVote':
    case 'Vote':
    case 'AppendEntriesReply':
      return message;
    default:
      return null;
  }
}

interface Reply {
  readonly from: number;
  readonly to: number;
  readonly message: RaftMessage;
}
/** Replies on different links can arrive in either order, so they're compared link by link. */
const sortByLink = (replies: readonly Reply[]): Reply[] => replies.toSorted((a, b) => a.from - b.from || a.to - b.to);

/** Feeds each recorded request to our Raft implementation, and returns its replies and etcd's. */
function replay({ messages = [], logsBefore = [] }: RecordedRun) {
  const names = logsBefore.map(({ who }) => who);
  const servers = logsBefore.map(({ lastLogIndex, lastLogTerm }, self): Server => {
    const log = buildEntries(Array.from({ length: lastLogIndex }, () => lastLogTerm));
    const durable = { currentTerm: lastLogTerm, votedFor: null, log };
    return { durable, volatile: protocol.boot(durable, { self, size: 3, clock: 0 }).volatile };
  });
  const ourReplies: Reply[] = [];
  const etcdReplies: Reply[] = [];
  for (const recordedMessage of messages) {
    const message = toRaftMessage(recordedMessage);
    const from = names.indexOf(recordedMessage.from);
    const to = names.indexOf(recordedMessage.to);
    if (message?.kind === 'Vote' || message?.kind === 'AppendEntriesReply') etcdReplies.push({ from, to, message });
    if (message?.kind !== 'RequestVote' && message?.kind !== 'AppendEntries') continue;
    const { durable, volatile } = servers[to]!;
    const context = { self: to, size: 3, clock: 0 };
    const step = protocol.step(durable, volatile, { kind: 'message', from, message }, context);
    servers[to] = step;
    for (const effect of step.effects) {
      if (effect.kind === 'send') ourReplies.push({ from: to, to: effect.to, message: effect.message });
    }
  }
  return { ourReplies: sortByLink(ourReplies), etcdReplies: sortByLink(etcdReplies) };
}

describe('our Raft implementation, given the messages recorded on etcd', () => {
  it.each(recordsWithMessages.map((record) => [record.id, record] as const))(
    'replies as etcd did in “%s”',
    (_, record) => {
      const { ourReplies, etcdReplies } = replay(record);
      expect(etcdReplies.length).toBeGreaterThan(0);
      expect(ourReplies).toEqual(etcdReplies);
    },
  );

  it('disagrees with a recording whose votes were altered', () => {
    const tamperedRecords = recordsWithMessages.map((record) => ({
      ...record,
      messages: record.messages?.map((message) =>
        message.kind === 'Vote' ? { ...message, voteGranted: false } : message,
      ),
    }));
    expect(
      tamperedRecords
        .map(replay)
        .some(({ ourReplies, etcdReplies }) => JSON.stringify(ourReplies) !== JSON.stringify(etcdReplies)),
    ).toBe(true);
  });

  it('is tested with both an election and a write', () => {
    const kinds = new Set(recordsWithMessages.flatMap(({ messages = [] }) => messages.map(({ kind }) => kind)));
    expect([...kinds]).toEqual(expect.arrayContaining(['RequestVote', 'Vote', 'AppendEntries', 'AppendEntriesReply']));
  });
});
