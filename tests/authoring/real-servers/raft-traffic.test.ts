import { describe, expect, it } from 'vitest';
import { createRaftStreamReader, toRaftMessage } from '#authoring/real-servers/raft-traffic.ts';

/** Encodes the length as a 64-bit big-endian integer. It must be less than 256. */
const encodeLength = (bytes: readonly number[]): number[] => [0, 0, 0, 0, 0, 0, 0, bytes.length];
/** A protobuf field starts with its field number times 8, plus its wire type: 0 for a number, or 2 for bytes. */
const encodeNumberField = (fieldNumber: number, value: number): number[] => [fieldNumber * 8, value];
const encodeBytesField = (fieldNumber: number, value: readonly number[]): number[] => [
  fieldNumber * 8 + 2,
  value.length,
  ...value,
];

const headers = 'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n';
const buildHttpResponse = (body: readonly number[]): Buffer =>
  Buffer.concat([Buffer.from(`${headers}${body.length.toString(16)}\r\n`), Buffer.from(body), Buffer.from('\r\n')]);

const envelope = { atMs: 7, from: 'B', to: 'C' };
/**
 * Feeds an HTTP response with this body to a stream reader, `chunkSize` bytes at a time, and returns the decoded
 * messages.
 */
const decodeMessages = (streamName: string, body: readonly number[], chunkSize: number) => {
  const reader = createRaftStreamReader(`GET /raft/stream/${streamName}/1 HTTP/1.1`)!;
  const bytes = buildHttpResponse(body);
  const chunks = Array.from({ length: Math.ceil(bytes.length / chunkSize) }, (_, index) =>
    bytes.subarray(index * chunkSize, (index + 1) * chunkSize),
  );
  return chunks.flatMap((chunk) => reader.take(chunk)).map((message) => toRaftMessage(message, envelope));
};

describe('etcd’s Raft messages', () => {
  // The `raftpb.Message` fields are 1: type, 4: term, 5: log term, 6: index, 7: entries and 8: commit. Type 5 is a vote
  // request and type 3 is an append. An entry's field 2 is its term.
  const voteRequest = [
    ...encodeNumberField(1, 5),
    ...encodeNumberField(4, 3),
    ...encodeNumberField(5, 2),
    ...encodeNumberField(6, 9),
  ];
  const entry = encodeNumberField(2, 3);
  const appendRequest = [
    ...encodeNumberField(1, 3),
    // Reuse the vote request's term, log term and index, skipping the two bytes of its type field.
    ...voteRequest.slice(2),
    ...encodeBytesField(7, entry),
    ...encodeNumberField(8, 9),
  ];

  it.each([1, 3, 1000])('are decoded from chunks of %i bytes', (chunkSize) => {
    expect(decodeMessages('message', [...encodeLength(voteRequest), ...voteRequest], chunkSize)).toEqual([
      { kind: 'RequestVote', ...envelope, term: 3, lastLogIndex: 9, lastLogTerm: 2 },
    ]);
  });

  it('are filled in from the previous message when etcd omits unchanged fields', () => {
    // The short form is the byte 1, the number of entries (one), each entry with its length, and the commit index (10).
    // `encodeLength([0])` is just a way to write the count 1 in 64 bits.
    const shortMessage = [1, ...encodeLength([0]), ...encodeLength(entry), ...entry, 0, 0, 0, 0, 0, 0, 0, 10];
    const commonFields = { kind: 'AppendEntries', ...envelope, term: 3, entryTerms: [3] };
    expect(decodeMessages('msgapp', [2, ...encodeLength(appendRequest), ...appendRequest, ...shortMessage], 5)).toEqual(
      [
        { ...commonFields, prevLogIndex: 9, prevLogTerm: 2, leaderCommit: 9 },
        { ...commonFields, prevLogIndex: 10, prevLogTerm: 3, leaderCommit: 10 },
      ],
    );
  });

  it('are only read from Raft streams', () => {
    expect(createRaftStreamReader('GET /version HTTP/1.1')).toBeNull();
  });
});
