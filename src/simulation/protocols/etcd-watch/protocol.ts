/**
 * A client that watches a key in etcd, starting from a given revision. If that revision has been compacted, the client
 * reads the current value and watches from there. The model has a single key, and one node represents the whole etcd
 * cluster. There are no long-lived streams: each watch returns the changes since a revision, and then ends.
 */
import { createMessageKindLookup } from '#simulation/protocols/kit/families/message-kinds.ts';
import { respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';

export interface EtcdWatchOptions {
  readonly broken?: EtcdWatchBrokenRule | undefined;
}
export type EtcdWatchBrokenRule = 'restartsFromNow';

/** `null` until the first put creates the key. */
type KeyValue = number | null;

interface Put {
  readonly revision: number;
  readonly value: number;
}
type EtcdWatchMessage =
  /** In `watch` and `events`, `from` is the revision that the watch starts at. */
  | { readonly kind: 'watch'; readonly from: number }
  | { readonly kind: 'events'; readonly from: number; readonly puts: readonly Put[] }
  /** `revision` is the store's current revision, which etcd includes in the header of every response. */
  | { readonly kind: 'compacted'; readonly compactedTo: number; readonly revision: number }
  | { readonly kind: 'get' }
  | { readonly kind: 'value'; readonly revision: number; readonly value: KeyValue };
export type EtcdWatchRequest = { readonly kind: 'put'; readonly value: number } | { readonly kind: 'compact' };

/** Only etcd uses its disk. An empty store is at revision 1, so the first put creates revision 2. */
export interface EtcdWatchDurable {
  readonly revision: number;
  readonly value: KeyValue;
  /** The oldest revision that can still be watched from, or 0 before the first compaction. */
  readonly compactedTo: number;
  /** The history, oldest first. Compaction discards every put except the latest. */
  readonly puts: readonly Put[];
}
export interface EtcdWatchVolatile {
  /** Watcher only: the value that it currently sees. */
  readonly view: KeyValue;
  /** Watcher only: the first revision that it hasn't seen. */
  readonly next: number;
}
/** The response to a request is the store's revision after that request. */
export type EtcdWatch = Protocol<
  EtcdWatchDurable,
  EtcdWatchVolatile,
  EtcdWatchMessage,
  'poll',
  EtcdWatchRequest,
  number
>;
type Reaction = ReturnType<EtcdWatch['step']>;

export const etcdNode: NodeId = 0;
export const watcherNode: NodeId = 1;

const pollTimer = setTimer('poll', 10, 12);

/**
 * Node 0 is etcd, and node 1 watches a key (etcd documentation, "KV API guarantees: Watch" and "Interacting with
 * etcd").
 */
export function etcdWatch({ broken }: EtcdWatchOptions = {}): EtcdWatch {
  const onRequest = (
    durable: EtcdWatchDurable,
    volatile: EtcdWatchVolatile,
    operation: OperationId,
    request: EtcdWatchRequest,
  ): Reaction => {
    const { revision, puts } = durable;
    if (request.kind === 'compact') {
      return {
        durable: { ...durable, compactedTo: revision, puts: puts.slice(-1) },
        volatile,
        effects: [respond(operation, revision)],
      };
    }
    const put = { revision: revision + 1, value: request.value };
    return {
      durable: { ...durable, ...put, puts: [...puts, put] },
      volatile,
      effects: [respond(operation, put.revision)],
    };
  };

  const receiveAtStore = (
    durable: EtcdWatchDurable,
    volatile: EtcdWatchVolatile,
    from: NodeId,
    message: EtcdWatchMessage,
  ): Reaction => {
    const replyWith = (reply: EtcdWatchMessage): Reaction => ({ durable, volatile, effects: [send(from, reply)] });
    const { revision, value, compactedTo, puts } = durable;
    if (message.kind === 'get') return replyWith({ kind: 'value', revision, value });
    if (message.kind !== 'watch') return { durable, volatile, effects: [] };
    if (message.from < compactedTo) return replyWith({ kind: 'compacted', compactedTo, revision });
    return replyWith({ kind: 'events', from: message.from, puts: puts.filter((put) => put.revision >= message.from) });
  };

  const receiveAtWatcher = (
    durable: EtcdWatchDurable,
    volatile: EtcdWatchVolatile,
    message: EtcdWatchMessage,
  ): Reaction => {
    const unchanged: Reaction = { durable, volatile, effects: [] };
    const updateView = (newView: KeyValue, nextRevision: number): Reaction => ({
      durable,
      volatile: { view: newView, next: nextRevision },
      effects: [],
    });
    const { view, next } = volatile;
    switch (message.kind) {
      case 'events': {
        const lastPut = message.puts.at(-1);
        // Ignore a reply to an earlier watch. Otherwise the last put is all that the watcher needs.
        return message.from === next && lastPut ? updateView(lastPut.value, lastPut.revision + 1) : unchanged;
      }
      case 'compacted':
        if (message.compactedTo <= next) return unchanged;
        // The missed changes have been compacted away. The current value includes them, so the watcher has to read it.
        return broken === 'restartsFromNow'
          ? updateView(view, message.revision + 1)
          : { ...unchanged, effects: [send(etcdNode, { kind: 'get' })] };
      case 'value':
        return message.revision >= next ? updateView(message.value, message.revision + 1) : unchanged;
      default:
        return unchanged;
    }
  };

  return {
    name: 'etcd watch',
    newDisk: () => ({ revision: 1, value: null, compactedTo: 0, puts: [] }),
    // The watcher starts from revision 2, which is the revision of the first put.
    boot: (_, { self }) => ({ volatile: { view: null, next: 2 }, effects: self === watcherNode ? [pollTimer] : [] }),
    step: (durable, volatile, event, { self }) => {
      if (event.kind === 'request') return onRequest(durable, volatile, event.operation, event.request);
      if (event.kind === 'timer') {
        return { durable, volatile, effects: [send(etcdNode, { kind: 'watch', from: volatile.next }), pollTimer] };
      }
      return self === etcdNode
        ? receiveAtStore(durable, volatile, event.from, event.message)
        : receiveAtWatcher(durable, volatile, event.message);
    },
    labels: {
      message: (message) => {
        switch (message.kind) {
          case 'watch':
            return `watch from ${message.from}`;
          case 'events':
            return message.puts.length === 0
              ? 'no news'
              : `news: ${message.puts.map(({ revision, value }) => `${value} at ${revision}`).join(', ')}`;
          case 'compacted':
            return `compacted to ${message.compactedTo}`;
          case 'get':
            return 'get';
          case 'value':
            return `${formatValue(message.value)} at ${message.revision}`;
        }
      },
      describeMessage: (message) => {
        switch (message.kind) {
          case 'watch':
            return { brief: 'changes?', noun: `request to watch from revision ${message.from}` };
          case 'events': {
            const changes = message.puts.map(({ revision, value }) => `value ${value} at revision ${revision}`);
            return changes.length === 0
              ? { brief: 'no changes', noun: `answer “no changes from revision ${message.from} on”` }
              : { brief: `new: ${message.puts.at(-1)?.value}`, noun: `news “${changes.join(', ')}”` };
          }
          case 'compacted':
            return { brief: 'compacted', noun: `answer “compacted up to revision ${message.compactedTo}”` };
          case 'get':
            return { brief: 'value?', noun: 'request for the current value' };
          case 'value':
            return {
              brief: message.value === null ? 'no key' : `value ${message.value}`,
              noun: `answer “${formatValue(message.value)} at revision ${message.revision}”`,
            };
        }
      },
      messageKind: createMessageKindLookup({
        watch: 'question',
        get: 'question',
        value: 'answer',
        compacted: 'refusal',
      }),
      messageOnBoard: (message) => {
        if (message.kind === 'watch') return `changes from ${message.from}?`;
        if (message.kind === 'compacted') return `compacted to ${message.compactedTo}, now ${message.revision}`;
        if (message.kind === 'value') return `${formatValue(message.value)} at revision ${message.revision}`;
        if (message.kind === 'get') return undefined;
        return `from ${message.from}: ${message.puts.map(({ value }) => value).join(', ') || 'nothing'}`;
      },
      timer: () => 'watch timer',
      timerSentence: (_, node) => `${node} asks for changes`,
      request: (request) => (request.kind === 'put' ? `put ${request.value}` : 'compact'),
      requestSentence: (request, node) =>
        request.kind === 'put' ? `A client writes ${request.value} to ${node}` : `${node} compacts its history`,
      response: (revision) => `revision ${revision}`,
      role: ({ revision, value }, { view }, self) =>
        self === etcdNode ? `${formatValue(value)} at ${revision}` : `sees ${formatValue(view)}`,
      summary: (durable, volatile, self) => (self === etcdNode ? summariseStore(durable) : summariseWatcher(volatile)),
      nodeNoun: (self) => (self === watcherNode ? 'the watcher' : undefined),
      node: (self) => (self === etcdNode ? 'etcd' : 'Watcher'),
    },
  };
}

const formatValue = (value: KeyValue): string => (value === null ? 'no key' : `${value}`);

const summariseStore = ({ compactedTo, puts }: EtcdWatchDurable): NodeSummary => ({
  facts: compactedTo === 0 ? [] : [{ name: 'compacted to', value: `${compactedTo}`, isOnDisk: true }],
  row: {
    name: 'history',
    cells: puts.map(({ revision, value }, index) => ({
      text: `${value}`,
      tag: `${revision}`,
      ...(index === puts.length - 1 && { mark: 'current' }),
    })),
    isOnDisk: true,
  },
});

const summariseWatcher = (volatile: EtcdWatchVolatile | null): NodeSummary =>
  volatile === null
    ? {}
    : {
        facts: [
          { name: 'sees', value: formatValue(volatile.view) },
          { name: 'watches from', value: `${volatile.next}` },
        ],
      };
