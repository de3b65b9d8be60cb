import { describe, expect, it } from 'vitest';
import type { RecordedMessage, RecordedRun } from '#content/figures/record.ts';
import type { RaftLogEntry, Raft, RaftMessage } from '#simulation/protocols/raft/messages.ts';
import { raft } from '#simulation/protocols/raft/protocol.ts';
import { recordedRuns } from '../../support/records.ts';

const protocol = raft({ servers: 3 });
const withMessages = recordedRuns.filter(({ messages }) => messages);

type Server = Pick<ReturnType<Raft['step']>, 'durable' | 'volatile'>;

/** What etcd's entries contain makes no difference here, so each stands for a client's write. */
const entriesOf = (terms: readonly number[]): RaftLogEntry[] =>
  terms.map((term) => ({ term, value: '', client: 3, operation: 0 }));

/** The message as our own Raft sends it, or `null` for heartbeats and read checks, which etcd sends separately. */
function toOurs({ atMs: _atMs, from: _from, to: _to, ...message }: RecordedMessage): RaftMessage | null {
  switch (message.kind) {
    case 'AppendEntries': {
      const { entryTerms, ...rest } = message;
      return { ...rest, entries: entriesOf(entryTerms) };
    }
    case 'RequestVote':
    case 'Vote':
    case 'AppendEntriesReply':
      return message;
    default:
      return null;
  }
}

interface Answer {
  readonly from: number;
  readonly to: number;
  readonly message: RaftMessage;
}
/** Answers on different links may overtake each other. */
const byLink = (answers: readonly Answer[]): Answer[] =>
  answers.toSorted((one, other) => one.from - other.from || one.to - other.to);

/** Gives each recorded request to our own Raft, and returns its answers beside those of etcd. */
function replay({ messages = [], logsBefore = [] }: RecordedRun) {
  const names = logsBefore.map(({ who }) => who);
  const servers = logsBefore.map(({ lastLogIndex, lastLogTerm }, self): Server => {
    const log = entriesOf(Array.from({ length: lastLogIndex }, () => lastLogTerm));
    const durable = { currentTerm: lastLogTerm, votedFor: null, log };
    return { durable, volatile: protocol.boot(durable, { self, size: 3, clock: 0 }).volatile };
  });
  const ours: Answer[] = [];
  const etcds: Answer[] = [];
  for (const recorded of messages) {
    const message = toOurs(recorded);
    const from = names.indexOf(recorded.from);
    const to = names.indexOf(recorded.to);
    if (message?.kind === 'Vote' || message?.kind === 'AppendEntriesReply') etcds.push({ from, to, message });
    if (message?.kind !== 'RequestVote' && message?.kind !== 'AppendEntries') continue;
    const { durable, volatile } = servers[to]!;
    const context = { self: to, size: 3, clock: 0 };
    const step = protocol.step(durable, volatile, { kind: 'message', from, message }, context);
    servers[to] = step;
    for (const effect of step.effects) {
      if (effect.kind === 'send') ours.push({ from: to, to: effect.to, message: effect.message });
    }
  }
  return { ours: byLink(ours), etcds: byLink(etcds) };
}

describe('our own Raft, given the messages that were recorded on etcd', () => {
  it.each(withMessages.map((record) => [record.id, record] as const))('answers as etcd did in “%s”', (_, record) => {
    const { ours, etcds } = replay(record);
    expect(etcds.length).toBeGreaterThan(0);
    expect(ours).toEqual(etcds);
  });

  it('would not have given another answer', () => {
    const refused = withMessages.map((record) => ({
      ...record,
      messages: record.messages?.map((message) =>
        message.kind === 'Vote' ? { ...message, voteGranted: false } : message,
      ),
    }));
    expect(refused.map(replay).some(({ ours, etcds }) => JSON.stringify(ours) !== JSON.stringify(etcds))).toBe(true);
  });

  it('has an election and a write to answer to', () => {
    const kinds = new Set(withMessages.flatMap(({ messages = [] }) => messages.map(({ kind }) => kind)));
    expect([...kinds]).toEqual(expect.arrayContaining(['RequestVote', 'Vote', 'AppendEntries', 'AppendEntriesReply']));
  });
});
