import { expect, test } from 'vitest';
import type { RecordedMessage } from '#content/figures/record.ts';
import { recordToRun } from '#view/figures/transcript/record-to-run.ts';
import { validRecord, validRecordWithMessages } from '#tests/authoring/fixture.ts';

const steps = validRecord().steps;
const messageFields = { atMs: 0, from: 'new leader', to: 'third server', term: 3 };
const describeMessage = (message: RecordedMessage) => recordToRun({ steps: [], messages: [message] })?.events[0]?.text;

test('a record without messages has no diagram', () => {
  expect(recordToRun(validRecord())).toBeUndefined();
});

test('the diagram has a column for each server that sent something, and keeps the order of the events', () => {
  const run = recordToRun(validRecordWithMessages());
  expect(run?.nodes.map(({ name }) => name)).toEqual(['New leader', 'Third server']);
  expect(run?.events.map(({ at, text }) => [at, text])).toEqual([
    [0, 'New leader asks third server for its vote in term 3.'],
    [6, 'Third server votes for new leader in term 3.'],
    [12, 'Client sends `etcdctl --endpoints=127.0.0.1:27411 get x` to new leader.'],
  ]);
});

test('a server event is drawn as a crash, a pause or a resume, or else as a local event', () => {
  const serverEvents = ['kill -9', 'kill -STOP', 'kill -CONT', 'leads term 3'].map((event, atMs) => ({
    atMs,
    who: 'new leader',
    event,
  }));
  const run = recordToRun({
    steps: [...steps, ...serverEvents],
    messages: [{ kind: 'Heartbeat', ...messageFields, leaderCommit: 9 }],
  });
  expect(run?.events.map(({ kind }) => kind)).toEqual(['crash', 'message', 'pause', 'resume', 'local', 'local']);
});

test.each<readonly [RecordedMessage, string]>([
  [
    { kind: 'AppendEntries', ...messageFields, prevLogIndex: 9, prevLogTerm: 2, entryTerms: [3], leaderCommit: 9 },
    'New leader sends third server entry 10 of the log.',
  ],
  [
    { kind: 'AppendEntries', ...messageFields, prevLogIndex: 9, prevLogTerm: 2, entryTerms: [2, 3], leaderCommit: 9 },
    'New leader sends third server the entries 10 to 11.',
  ],
  [
    { kind: 'AppendEntries', ...messageFields, prevLogIndex: 10, prevLogTerm: 3, entryTerms: [], leaderCommit: 10 },
    'New leader tells third server that the log is committed up to entry 10.',
  ],
  [
    { kind: 'AppendEntriesReply', ...messageFields, success: false, matchIndex: 0 },
    'New leader refuses the entry, because its log lacks the one before.',
  ],
  [{ kind: 'Vote', ...messageFields, voteGranted: false }, 'New leader does not vote for third server in term 3.'],
])('%o is described in a sentence', (message, sentence) => {
  expect(describeMessage(message)).toBe(sentence);
});
