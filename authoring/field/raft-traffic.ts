/**
 * Reads the Raft messages that etcd's members send to each other: `raftpb` messages in streams over HTTP
 * (server/etcdserver/api/rafthttp). etcd does not promise to keep this format.
 */
import type { RecordedMessage } from '#content/figures/record.ts';

/** A message as etcd writes it, with the names of its protocol buffer. */
interface EtcdMessage {
  readonly type: number;
  readonly term: number;
  readonly logTerm: number;
  readonly index: number;
  readonly entryTerms: readonly number[];
  readonly commit: number;
  readonly reject: boolean;
  /** Identifies the read that the leader confirms its leadership for. */
  readonly hasContext: boolean;
}

/** Who sent a message to whom, and when. */
interface Envelope {
  readonly atMs: number;
  readonly from: string;
  readonly to: string;
}

/** Returns the message in the vocabulary of the Raft paper, or `null` if the course does not teach its kind. */
export function toRaftMessage(message: EtcdMessage, { atMs, from, to }: Envelope): RecordedMessage | null {
  const { type, term, logTerm, index, entryTerms, commit, reject, hasContext } = message;
  // Such a message only keeps the connection open.
  if (term === 0) return null;
  const sent = { atMs, from, to, term };
  const forRead = hasContext ? { isReadCheck: true as const } : {};
  switch (type) {
    case 3:
      return {
        kind: 'AppendEntries',
        ...sent,
        prevLogIndex: index,
        prevLogTerm: logTerm,
        entryTerms: [...entryTerms],
        leaderCommit: commit,
      };
    case 4:
      return { kind: 'AppendEntriesReply', ...sent, success: !reject, matchIndex: reject ? 0 : index };
    case 5:
      return { kind: 'RequestVote', ...sent, lastLogIndex: index, lastLogTerm: logTerm };
    case 6:
      return { kind: 'Vote', ...sent, voteGranted: !reject };
    case 8:
      return { kind: 'Heartbeat', ...sent, leaderCommit: commit, ...forRead };
    case 9:
      return { kind: 'HeartbeatReply', ...sent, ...forRead };
    case 17:
      return { kind: 'PreVote', ...sent, lastLogIndex: index, lastLogTerm: logTerm };
    case 18:
      return { kind: 'PreVoteReply', ...sent, voteGranted: !reject };
    default:
      return null;
  }
}

/** One direction of a stream between two members. `take` returns the messages that are complete after this piece. */
export interface RaftStreamReader {
  readonly take: (piece: Buffer) => EtcdMessage[];
}

/** `requestLine` is the HTTP request that opened the stream. Other requests carry no messages that we read. */
export function createRaftStreamReader(requestLine: string): RaftStreamReader | null {
  if (!requestLine.startsWith('GET /raft/stream/')) return null;
  const readMessages = requestLine.includes('/msgapp') ? appendEntriesReader() : readPlainMessages;
  const readBody = httpBodyReader();
  let rest: Buffer = Buffer.alloc(0);
  return {
    take: (piece) => {
      const cursor = new Cursor(Buffer.concat([rest, readBody(piece)]));
      const messages = readMessages(cursor);
      rest = cursor.rest();
      return messages;
    },
  };
}

/** Removes the headers of the response and the lengths of its chunks. */
function httpBodyReader(): (piece: Buffer) => Buffer {
  let raw: Buffer = Buffer.alloc(0);
  let hasHeaders = true;
  return (piece) => {
    raw = Buffer.concat([raw, piece]);
    if (hasHeaders) {
      const end = raw.indexOf('\r\n\r\n');
      if (end < 0) return Buffer.alloc(0);
      raw = raw.subarray(end + 4);
      hasHeaders = false;
    }
    const chunks: Buffer[] = [];
    for (;;) {
      const end = raw.indexOf('\r\n');
      const length = Number.parseInt(raw.subarray(0, Math.max(end, 0)).toString(), 16);
      if (end < 0 || raw.length < end + 2 + length + 2) return Buffer.concat(chunks);
      chunks.push(raw.subarray(end + 2, end + 2 + length));
      raw = raw.subarray(end + 2 + length + 2);
    }
  };
}

/** Each message follows its length. */
function readPlainMessages(cursor: Cursor): EtcdMessage[] {
  return cursor.readWhileComplete(() => decodeMessage(cursor.bytes(cursor.number())));
}

/**
 * The stream for AppendEntries leaves out what the receiver can work out: after a complete message, only the new entries
 * and the commit index follow.
 */
function appendEntriesReader(): (cursor: Cursor) => EtcdMessage[] {
  let last: EtcdMessage | null = null;
  return (cursor) =>
    cursor.readWhileComplete(() => {
      const type = cursor.byte();
      if (type === 0) return null;
      if (type === 2) return (last = decodeMessage(cursor.bytes(cursor.number())));
      const entryTerms = Array.from({ length: cursor.number() }, () => decodeEntryTerm(cursor.bytes(cursor.number())));
      const commit = cursor.number();
      if (last === null) return null;
      return (last = {
        ...last,
        index: last.index + last.entryTerms.length,
        logTerm: last.entryTerms.at(-1) ?? last.logTerm,
        entryTerms,
        commit,
      });
    });
}

function decodeMessage(bytes: Buffer): EtcdMessage {
  const fields = protocolBufferFields(bytes);
  const number = (field: number): number => Number(fields.find(([key]) => key === field)?.[1] ?? 0);
  return {
    type: number(1),
    term: number(4),
    logTerm: number(5),
    index: number(6),
    entryTerms: fields.flatMap(([key, value]) => (key === 7 && Buffer.isBuffer(value) ? [decodeEntryTerm(value)] : [])),
    commit: number(8),
    reject: number(10) === 1,
    hasContext: fields.some(([key, value]) => key === 12 && Buffer.isBuffer(value) && value.length > 0),
  };
}

const decodeEntryTerm = (bytes: Buffer): number =>
  Number(protocolBufferFields(bytes).find(([key]) => key === 2)?.[1] ?? 0);

/** The numbers and byte strings of a protocol buffer, each with the number of its field. */
function protocolBufferFields(bytes: Buffer): (readonly [number, number | Buffer])[] {
  const fields: (readonly [number, number | Buffer])[] = [];
  let at = 0;
  const varint = (): number => {
    let value = 0;
    for (let factor = 1; ; factor *= 128) {
      const byte = bytes.readUInt8(at++);
      value += (byte % 128) * factor;
      if (byte < 128) return value;
    }
  };
  while (at < bytes.length) {
    const key = varint();
    const isNumber = key % 8 === 0;
    const value = varint();
    fields.push([Math.floor(key / 8), isNumber ? value : bytes.subarray(at, at + value)]);
    if (!isNumber) at += value;
  }
  return fields;
}

class IncompleteError extends Error {}

/** Reads from a buffer to which more may be added later. */
class Cursor {
  readonly #buffer: Buffer;
  #at = 0;
  constructor(buffer: Buffer) {
    this.#buffer = buffer;
  }
  rest = (): Buffer => this.#buffer.subarray(this.#at);
  byte = (): number => this.bytes(1).readUInt8();
  number = (): number => Number(this.bytes(8).readBigUInt64BE());
  bytes(length: number): Buffer {
    const end = this.#at + length;
    if (end > this.#buffer.length) throw new IncompleteError();
    const bytes = this.#buffer.subarray(this.#at, end);
    this.#at = end;
    return bytes;
  }
  /** Collects what `readOne` returns, and goes back to the beginning of an item whose end is still missing. */
  readWhileComplete<Item>(readOne: () => Item | null): Item[] {
    const items: Item[] = [];
    for (;;) {
      const start = this.#at;
      try {
        const item = readOne();
        if (item !== null) items.push(item);
      } catch (error) {
        if (!(error instanceof IncompleteError)) throw error;
        this.#at = start;
        return items;
      }
    }
  }
}
