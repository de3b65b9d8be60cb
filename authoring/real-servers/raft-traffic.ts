/**
 * Decodes the Raft messages that etcd's members send each other: `raftpb` messages, streamed over HTTP (see
 * server/etcdserver/api/rafthttp in etcd). etcd doesn't guarantee that this format is stable.
 */
import type { RecordedMessage } from '#content/figures/record.ts';

/** A decoded etcd message. The field names follow its protobuf definition. */
interface EtcdMessage {
  readonly type: number;
  readonly term: number;
  readonly logTerm: number;
  readonly index: number;
  readonly entryTerms: readonly number[];
  readonly commit: number;
  readonly reject: boolean;
  /** True if the leader is confirming its leadership for a read, which the message's context identifies. */
  readonly hasContext: boolean;
}

/** A message's time, sender and receiver. */
interface Envelope {
  readonly atMs: number;
  readonly from: string;
  readonly to: string;
}

/** Converts a message to the Raft paper's terminology. Returns `null` if the course doesn't teach its kind. */
export function toRaftMessage(message: EtcdMessage, { atMs, from, to }: Envelope): RecordedMessage | null {
  const { type, term, logTerm, index, entryTerms, commit, reject, hasContext } = message;
  // A message with term 0 is only a keep-alive.
  if (term === 0) return null;
  const commonFields = { atMs, from, to, term };
  const readCheckField = hasContext ? { isReadCheck: true as const } : {};
  // The numbers are the values of `raftpb.MessageType`.
  switch (type) {
    case 3:
      return {
        kind: 'AppendEntries',
        ...commonFields,
        prevLogIndex: index,
        prevLogTerm: logTerm,
        entryTerms: [...entryTerms],
        leaderCommit: commit,
      };
    case 4:
      return { kind: 'AppendEntriesReply', ...commonFields, success: !reject, matchIndex: reject ? 0 : index };
    case 5:
      return { kind: 'RequestVote', ...commonFields, lastLogIndex: index, lastLogTerm: logTerm };
    case 6:
      return { kind: 'Vote', ...commonFields, voteGranted: !reject };
    case 8:
      return { kind: 'Heartbeat', ...commonFields, leaderCommit: commit, ...readCheckField };
    case 9:
      return { kind: 'HeartbeatReply', ...commonFields, ...readCheckField };
    case 17:
      return { kind: 'PreVote', ...commonFields, lastLogIndex: index, lastLogTerm: logTerm };
    case 18:
      return { kind: 'PreVoteReply', ...commonFields, voteGranted: !reject };
    default:
      return null;
  }
}

/**
 * Reads one direction of a stream between two members. `take` accepts the next bytes, and returns the messages that are
 * now complete.
 */
export interface RaftStreamReader {
  readonly take: (data: Buffer) => EtcdMessage[];
}

/** `request` is the HTTP request that opened the connection. Returns `null` unless it opens a Raft stream. */
export function createRaftStreamReader(request: string): RaftStreamReader | null {
  if (!request.startsWith('GET /raft/stream/')) return null;
  const readMessages = request.includes('/msgapp') ? createAppendEntriesReader() : readPlainMessages;
  const readBody = createHttpBodyReader();
  let unparsedBytes: Buffer = Buffer.alloc(0);
  return {
    take: (data) => {
      const cursor = new Cursor(Buffer.concat([unparsedBytes, readBody(data)]));
      const messages = readMessages(cursor);
      unparsedBytes = cursor.rest();
      return messages;
    },
  };
}

/** Returns a function that strips the headers and chunk lengths from an HTTP response as its bytes arrive. */
function createHttpBodyReader(): (data: Buffer) => Buffer {
  let buffer: Buffer = Buffer.alloc(0);
  let isInHeaders = true;
  return (data) => {
    buffer = Buffer.concat([buffer, data]);
    if (isInHeaders) {
      const headersEnd = buffer.indexOf('\r\n\r\n');
      if (headersEnd < 0) return Buffer.alloc(0);
      buffer = buffer.subarray(headersEnd + 4);
      isInHeaders = false;
    }
    const chunks: Buffer[] = [];
    // Each chunk is a length in hex, CRLF, the data, and another CRLF. An incomplete chunk stays in the buffer.
    for (;;) {
      const lengthLineEnd = buffer.indexOf('\r\n');
      const chunkLength = Number.parseInt(buffer.subarray(0, Math.max(lengthLineEnd, 0)).toString(), 16);
      if (lengthLineEnd < 0 || buffer.length < lengthLineEnd + 2 + chunkLength + 2) return Buffer.concat(chunks);
      chunks.push(buffer.subarray(lengthLineEnd + 2, lengthLineEnd + 2 + chunkLength));
      buffer = buffer.subarray(lengthLineEnd + 2 + chunkLength + 2);
    }
  };
}

/** Reads the general stream, in which each message is sent in full and prefixed with its length. */
function readPlainMessages(cursor: Cursor): EtcdMessage[] {
  return cursor.readWhileComplete(() => decodeMessage(cursor.bytes(cursor.number())));
}

/**
 * Returns a reader for the AppendEntries stream, which omits whatever the receiver can infer: after one full message,
 * only the new entries and the commit index are sent.
 */
function createAppendEntriesReader(): (cursor: Cursor) => EtcdMessage[] {
  let lastMessage: EtcdMessage | null = null;
  return (cursor) =>
    cursor.readWhileComplete(() => {
      // Type 0 is a keep-alive, 2 is a full message, and the remaining type is the short form.
      const type = cursor.byte();
      if (type === 0) return null;
      if (type === 2) return (lastMessage = decodeMessage(cursor.bytes(cursor.number())));
      const entryTerms = Array.from({ length: cursor.number() }, () => decodeEntryTerm(cursor.bytes(cursor.number())));
      const commit = cursor.number();
      if (lastMessage === null) return null;
      return (lastMessage = {
        ...lastMessage,
        index: lastMessage.index + lastMessage.entryTerms.length,
        logTerm: lastMessage.entryTerms.at(-1) ?? lastMessage.logTerm,
        entryTerms,
        commit,
      });
    });
}

/** The numbers are the field numbers of `raftpb.Message`. */
function decodeMessage(bytes: Buffer): EtcdMessage {
  const fields = decodeProtobufFields(bytes);
  const getNumberField = (fieldNumber: number): number => Number(fields.find(([key]) => key === fieldNumber)?.[1] ?? 0);
  return {
    type: getNumberField(1),
    term: getNumberField(4),
    logTerm: getNumberField(5),
    index: getNumberField(6),
    entryTerms: fields.flatMap(([key, value]) => (key === 7 && Buffer.isBuffer(value) ? [decodeEntryTerm(value)] : [])),
    commit: getNumberField(8),
    reject: getNumberField(10) === 1,
    hasContext: fields.some(([key, value]) => key === 12 && Buffer.isBuffer(value) && value.length > 0),
  };
}

/** Field 2 of `raftpb.Entry` is its term. */
const decodeEntryTerm = (bytes: Buffer): number =>
  Number(decodeProtobufFields(bytes).find(([key]) => key === 2)?.[1] ?? 0);

/** Decodes a protobuf message's varint and length-delimited fields, as `[field number, value]` pairs. */
function decodeProtobufFields(bytes: Buffer): (readonly [number, number | Buffer])[] {
  const fields: (readonly [number, number | Buffer])[] = [];
  let offset = 0;
  const readVarint = (): number => {
    let value = 0;
    for (let factor = 1; ; factor *= 128) {
      const byte = bytes.readUInt8(offset++);
      value += (byte % 128) * factor;
      if (byte < 128) return value;
    }
  };
  while (offset < bytes.length) {
    // A key's low three bits are the wire type (0 for a varint), and the other bits are the field number.
    const key = readVarint();
    const isVarint = key % 8 === 0;
    // For a length-delimited field, this varint is the length of the bytes that follow.
    const value = readVarint();
    fields.push([Math.floor(key / 8), isVarint ? value : bytes.subarray(offset, offset + value)]);
    if (!isVarint) offset += value;
  }
  return fields;
}

/** Thrown by a `Cursor` that runs out of bytes in the middle of a message. */
class IncompleteError extends Error {}

/** Reads from a buffer that may end in the middle of a message. */
class Cursor {
  readonly #buffer: Buffer;
  #offset = 0;
  constructor(buffer: Buffer) {
    this.#buffer = buffer;
  }
  rest = (): Buffer => this.#buffer.subarray(this.#offset);
  byte = (): number => this.bytes(1).readUInt8();
  /** Reads a 64-bit big-endian integer. */
  number = (): number => Number(this.bytes(8).readBigUInt64BE());
  bytes(length: number): Buffer {
    const end = this.#offset + length;
    if (end > this.#buffer.length) throw new IncompleteError();
    const bytes = this.#buffer.subarray(this.#offset, end);
    this.#offset = end;
    return bytes;
  }
  /**
   * Collects items until the buffer runs out, and then rewinds to the start of the incomplete item. Skips `null` items.
   */
  readWhileComplete<Item>(readItem: () => Item | null): Item[] {
    const items: Item[] = [];
    for (;;) {
      const start = this.#offset;
      try {
        const item = readItem();
        if (item !== null) items.push(item);
      } catch (error) {
        if (!(error instanceof IncompleteError)) throw error;
        this.#offset = start;
        return items;
      }
    }
  }
}
