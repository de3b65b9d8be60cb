import { describe, expect, it } from 'vitest';
import { createRaftStreamReader, toRaftMessage } from '#authoring/field/raft-traffic.ts';

const length = (bytes: readonly number[]): number[] => [0, 0, 0, 0, 0, 0, 0, bytes.length];
/** Each field of a protocol buffer begins with its number and the kind of its value: 0 for numbers, 2 for bytes. */
const numberField = (field: number, value: number): number[] => [field * 8, value];
const bytesField = (field: number, value: readonly number[]): number[] => [field * 8 + 2, value.length, ...value];

const headers = 'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n';
const response = (body: readonly number[]): Buffer =>
  Buffer.concat([Buffer.from(`${headers}${body.length.toString(16)}\r\n`), Buffer.from(body), Buffer.from('\r\n')]);

const envelope = { atMs: 7, from: 'B', to: 'C' };
const read = (stream: string, body: readonly number[], pieceLength: number) => {
  const reader = createRaftStreamReader(`GET /raft/stream/${stream}/1 HTTP/1.1`)!;
  const bytes = response(body);
  const pieces = Array.from({ length: Math.ceil(bytes.length / pieceLength) }, (_, index) =>
    bytes.subarray(index * pieceLength, (index + 1) * pieceLength),
  );
  return pieces.flatMap((piece) => reader.take(piece)).map((message) => toRaftMessage(message, envelope));
};

describe('the Raft messages of etcd', () => {
  const vote = [...numberField(1, 5), ...numberField(4, 3), ...numberField(5, 2), ...numberField(6, 9)];
  const entry = numberField(2, 3);
  const append = [...numberField(1, 3), ...vote.slice(2), ...bytesField(7, entry), ...numberField(8, 9)];

  it.each([1, 3, 1000])('are read from pieces of %i bytes', (pieceLength) => {
    expect(read('message', [...length(vote), ...vote], pieceLength)).toEqual([
      { kind: 'RequestVote', ...envelope, term: 3, lastLogIndex: 9, lastLogTerm: 2 },
    ]);
  });

  it('are completed from the message before if etcd leaves out what is the same', () => {
    const onlyEntries = [1, ...length([0]), ...length(entry), ...entry, 0, 0, 0, 0, 0, 0, 0, 10];
    const common = { kind: 'AppendEntries', ...envelope, term: 3, entryTerms: [3] };
    expect(read('msgapp', [2, ...length(append), ...append, ...onlyEntries], 5)).toEqual([
      { ...common, prevLogIndex: 9, prevLogTerm: 2, leaderCommit: 9 },
      { ...common, prevLogIndex: 10, prevLogTerm: 3, leaderCommit: 10 },
    ]);
  });

  it('are only looked for in the streams that carry them', () => {
    expect(createRaftStreamReader('GET /version HTTP/1.1')).toBeNull();
  });
});
