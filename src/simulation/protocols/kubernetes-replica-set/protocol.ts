/**
 * A controller that keeps a number of pods alive. It reads them from a cache, which a watch keeps up to date. The cache
 * is a node of its own, so that the diagram shows each read, and it has already listed the pods when a run begins. The
 * model leaves out schedulers, kubelets, owner references and long-lived watch streams. Instead, the cache lists all
 * pods again when it notices a gap in the news, or when a timer fires.
 */
import { createMessageKindLookup } from '#simulation/protocols/kit/families/message-kinds.ts';
import { apiServerNode } from '#simulation/protocols/kit/families/api-server.ts';
import {
  createObject,
  deleteObject,
  findStoredObject,
  type ObjectStore,
} from '#simulation/protocols/kit/families/object-store.ts';
import { clearTimer, respond, send, setTimer } from '#simulation/simulator/effects.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';
import { formatReplicaSetMessage, describeReplicaSetMessage, type ReplicaSetMessage } from './messages.ts';
import { summarisePodList, applyPodWrite, toPodList, formatPodWrite, type PodList, type PodWrite } from './pod-list.ts';

export interface ReplicaSetOptions {
  /** How many pods there should be. */
  readonly wanted: number;
  /** How many there are at the start. */
  readonly pods: number;
  readonly broken?: ReplicaSetBrokenRule | undefined;
}
export type ReplicaSetBrokenRule = 'readsOldCache' | 'edgeTriggered';

type ReplicaSetTimer = 'look' | 'relist' | 'retry';

export interface ReplicaSetDurable {
  /** Only used by the API server. */
  readonly store: ObjectStore<null> | null;
  /**
   * At the controller: how many pod names it has generated. We count on disk, where real Kubernetes adds a random
   * suffix to the name.
   */
  readonly named: number;
}
export interface ReplicaSetVolatile {
  /** Only used by the cache. */
  readonly cache: PodList | null;
  /** At the controller: the write that it is waiting for. */
  readonly writing: PodWrite | null;
  /** At the controller: the version that its last write created. */
  readonly wrote: number;
  /** At the edge-triggered controller: how many lost pods it has heard of but not yet replaced. */
  readonly owed: number;
}
export type ReplicaSet = Protocol<
  ReplicaSetDurable,
  ReplicaSetVolatile,
  ReplicaSetMessage,
  ReplicaSetTimer,
  'lose a pod',
  'lost'
>;
type Reaction = ReturnType<ReplicaSet['step']>;

export const cacheNode: NodeId = 1;
export const controllerNode: NodeId = 2;

const lookTimer = setTimer('look', 8, 10);
const relistTimer = setTimer('relist', 60, 80);

/** Three nodes: the API server, an informer's cache, and a controller (Kubernetes: Controllers; client-go: informers). */
export function replicaSet({ wanted, pods, broken }: ReplicaSetOptions): ReplicaSet {
  const firstStore: ObjectStore<null> = {
    version: pods,
    objects: Array.from({ length: pods }, (_, index) => ({
      name: `web-${index + 1}`,
      version: index + 1,
      value: null,
    })),
  };

  /** The request "lose a pod", which deletes the oldest one. */
  const losePod = (durable: ReplicaSetDurable, volatile: ReplicaSetVolatile, operation: OperationId): Reaction => {
    const store = durable.store as ObjectStore<null>;
    const pod = store.objects[0]?.name ?? '';
    const after = deleteObject(store, pod).store;
    return {
      durable: { ...durable, store: after },
      volatile,
      effects: [...newsOf(store, after, { verb: 'delete', pod }), respond(operation, 'lost')],
    };
  };

  const receiveAtApiServer = (
    durable: ReplicaSetDurable,
    volatile: ReplicaSetVolatile,
    from: NodeId,
    message: ReplicaSetMessage,
  ): Reaction => {
    const store = durable.store as ObjectStore<null>;
    if (message.kind !== 'write') {
      return { durable, volatile, effects: [send(from, { kind: 'listed', ...toPodList(store) })] };
    }
    const { verb, pod } = message;
    const { store: after } = verb === 'create' ? createObject(store, pod, null) : deleteObject(store, pod);
    // A repeated create finds that its pod already exists. Answer with that pod's version, because that is the version
    // which the controller must wait to see in the cache.
    const version = findStoredObject(after, pod)?.version ?? after.version;
    return {
      durable: { ...durable, store: after },
      volatile,
      effects: [send(from, { kind: 'written', version, verb, pod }), ...newsOf(store, after, { verb, pod })],
    };
  };

  /** Tells the cache about a write, if the write has changed anything. */
  const newsOf = (before: ObjectStore<null>, after: ObjectStore<null>, { verb, pod }: PodWrite) =>
    after.version === before.version ? [] : [send(cacheNode, { kind: 'event', version: after.version, verb, pod })];

  const receiveAtCache = (
    durable: ReplicaSetDurable,
    volatile: ReplicaSetVolatile,
    from: NodeId,
    message: ReplicaSetMessage,
  ): Reaction => {
    const cache = volatile.cache as PodList;
    const unchanged: Reaction = { durable, volatile, effects: [] };
    if (message.kind === 'read') return { ...unchanged, effects: [send(from, { kind: 'cached', ...cache })] };
    if ((message.kind !== 'listed' && message.kind !== 'event') || message.version <= cache.version) return unchanged;
    const { version } = message;
    if (message.kind === 'listed') {
      return { ...unchanged, volatile: { ...volatile, cache: { version, pods: message.pods } } };
    }
    if (version > cache.version + 1) return { ...unchanged, effects: [send(apiServerNode, { kind: 'list' })] };
    const tells = broken === 'edgeTriggered' && message.verb === 'delete';
    return {
      durable,
      volatile: { ...volatile, cache: applyPodWrite(cache, message, version) },
      effects: tells ? [send(controllerNode, { kind: 'news', version })] : [],
    };
  };

  const receiveAtController = (
    durable: ReplicaSetDurable,
    volatile: ReplicaSetVolatile,
    message: ReplicaSetMessage,
  ): Reaction => {
    const { writing, wrote, owed } = volatile;
    if (message.kind === 'cached') return reconcile(durable, volatile, message);
    if (message.kind === 'news') {
      return writing ? { durable, volatile: { ...volatile, owed: owed + 1 }, effects: [] } : create(durable, volatile);
    }
    if (message.kind !== 'written' || writing?.pod !== message.pod || writing.verb !== message.verb) {
      return { durable, volatile, effects: [] };
    }
    const rested = { ...volatile, writing: null, wrote: Math.max(wrote, message.version) };
    if (owed > 0) return create(durable, { ...rested, owed: owed - 1 });
    return { durable, volatile: rested, effects: [clearTimer('retry')] };
  };

  /** The control loop: compares the existing pods with the wanted number, and makes one write to close the gap. */
  const reconcile = (
    durable: ReplicaSetDurable,
    volatile: ReplicaSetVolatile,
    { version, pods }: PodList,
  ): Reaction => {
    const unchanged: Reaction = { durable, volatile, effects: [] };
    if (volatile.writing) return unchanged;
    // Until the cache has seen our own last write, its list does not tell us what to do next.
    if (broken !== 'readsOldCache' && version < volatile.wrote) return unchanged;
    if (pods.length < wanted) return create(durable, volatile);
    const last = pods.at(-1);
    return last !== undefined && pods.length > wanted
      ? write(durable, volatile, { verb: 'delete', pod: last })
      : unchanged;
  };

  const create = (durable: ReplicaSetDurable, volatile: ReplicaSetVolatile): Reaction => {
    const named = durable.named + 1;
    return write({ ...durable, named }, volatile, { verb: 'create', pod: `web-${named}` });
  };

  /** Sends a write to the API server, and repeats it if no answer comes. */
  const write = (durable: ReplicaSetDurable, volatile: ReplicaSetVolatile, writing: PodWrite): Reaction => ({
    durable,
    volatile: { ...volatile, writing },
    effects: [send(apiServerNode, { kind: 'write', ...writing }), setTimer('retry', 30, 40)],
  });

  const onTimer = (durable: ReplicaSetDurable, volatile: ReplicaSetVolatile, timer: ReplicaSetTimer): Reaction => {
    const { writing } = volatile;
    switch (timer) {
      case 'look': {
        const reads = writing ? [] : [send(cacheNode, { kind: 'read' })];
        return { durable, volatile, effects: [...reads, lookTimer] };
      }
      case 'relist':
        return { durable, volatile, effects: [send(apiServerNode, { kind: 'list' }), relistTimer] };
      case 'retry':
        return writing ? write(durable, volatile, writing) : { durable, volatile, effects: [] };
    }
  };

  return {
    name: 'Kubernetes controller',
    newDisk: (self) => ({
      store: self === apiServerNode ? firstStore : null,
      named: pods,
    }),
    boot: (_, { self }) => {
      const cache = self === cacheNode ? toPodList(firstStore) : null;
      // A level-triggered controller looks again regularly, even if it has heard no news.
      const looks = self === controllerNode && broken !== 'edgeTriggered' ? [lookTimer] : [];
      return {
        volatile: { cache, writing: null, wrote: 0, owed: 0 },
        effects: self === cacheNode ? [relistTimer] : looks,
      };
    },
    step: (durable, volatile, event, { self }) => {
      if (event.kind === 'request') return losePod(durable, volatile, event.operation);
      if (event.kind === 'timer') return onTimer(durable, volatile, event.timer);
      const { from, message } = event;
      if (self === apiServerNode) return receiveAtApiServer(durable, volatile, from, message);
      return self === cacheNode
        ? receiveAtCache(durable, volatile, from, message)
        : receiveAtController(durable, volatile, message);
    },
    labels: {
      message: formatReplicaSetMessage,
      describeMessage: describeReplicaSetMessage,
      messageKind: createMessageKindLookup({
        list: 'question',
        read: 'question',
        listed: 'answer',
        cached: 'answer',
        written: 'answer',
      }),
      messageOnBoard: (message) =>
        'pods' in message ? `${describeReplicaSetMessage(message).brief}, version ${message.version}` : undefined,
      timer: (timer) => ({ look: 'loop timer', relist: 'relist timer', retry: 'retry timer' })[timer],
      timerSentence: (timer, node) =>
        ({
          look: `${node} runs its control loop`,
          relist: `${node} asks for the full list of pods`,
          retry: `${node} repeats its request`,
        })[timer],
      request: () => 'lose a pod',
      requestSentence: () => 'A pod is lost',
      response: (response) => response,
      role: ({ store }, { cache, writing }) => {
        if (store) return `${store.objects.length} of ${wanted} pods`;
        return writing ? `waits: ${formatPodWrite(writing)}` : cache && `holds version ${cache.version}`;
      },
      summary: ({ store }, volatile) => {
        if (store) return summarisePodList(toPodList(store), true);
        if (volatile === null) return {};
        return volatile.cache ? summarisePodList(volatile.cache, false) : controllerSummary(volatile);
      },
      nodeNoun: (self) => ['the API server', 'the cache', 'the controller'][self],
      node: (self) => ['API server', 'Cache', 'Controller'][self] ?? '',
    },
  };
}

const controllerSummary = ({ writing, wrote, owed }: ReplicaSetVolatile): NodeSummary => ({
  facts: [
    ...(writing ? [{ name: 'asked to', value: formatPodWrite(writing) }] : []),
    ...(wrote > 0 ? [{ name: 'last wrote version', value: `${wrote}` }] : []),
    ...(owed > 0 ? [{ name: 'pods to replace', value: `${owed}` }] : []),
  ],
});
