/**
 * A controller that keeps a given number of pods running. It reads the pods from a cache, which a watch keeps up to
 * date. The cache is a separate node so that each read appears on the diagram, and it has already listed the pods when
 * a run starts.
 *
 * The model leaves out schedulers, kubelets, owner references and long-lived watch streams. Instead, the cache relists
 * all pods when it notices a gap in the events' versions, or when a timer fires.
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
  /** The desired number of pods. */
  readonly wanted: number;
  /** The number of pods at the start. */
  readonly pods: number;
  readonly broken?: ReplicaSetBrokenRule | undefined;
}
export type ReplicaSetBrokenRule = 'readsOldCache' | 'edgeTriggered';

/** `look` runs the control loop, `relist` refreshes the cache, and `retry` resends the controller's pending write. */
type ReplicaSetTimer = 'look' | 'relist' | 'retry';

export interface ReplicaSetDurable {
  /** Only used by the API server. */
  readonly store: ObjectStore<null> | null;
  /**
   * Controller only: how many pod names it has generated. The model uses a counter on disk, whereas real Kubernetes
   * adds a random suffix to the name.
   */
  readonly named: number;
}
export interface ReplicaSetVolatile {
  /** Only used by the cache. */
  readonly cache: PodList | null;
  /** Controller only: the write that it's waiting for the API server to confirm. */
  readonly writing: PodWrite | null;
  /**
   * Controller only: the store version that its last confirmed write created, or 0 if there's none since it started.
   */
  readonly wrote: number;
  /** Edge-triggered controller only: how many lost pods it has been notified of but hasn't started replacing. */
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

const controlLoopTimer = setTimer('look', 8, 10);
const relistTimer = setTimer('relist', 60, 80);

/** Three nodes: the API server, an informer's cache, and a controller (Kubernetes: Controllers; client-go: informers). */
export function replicaSet({ wanted: desiredPodCount, pods: initialPodCount, broken }: ReplicaSetOptions): ReplicaSet {
  const initialStore: ObjectStore<null> = {
    version: initialPodCount,
    objects: Array.from({ length: initialPodCount }, (_, index) => ({
      name: `web-${index + 1}`,
      version: index + 1,
      value: null,
    })),
  };

  /** Handles the "lose a pod" request by deleting the oldest pod. */
  const losePod = (durable: ReplicaSetDurable, volatile: ReplicaSetVolatile, operation: OperationId): Reaction => {
    const store = durable.store as ObjectStore<null>;
    const pod = store.objects[0]?.name ?? '';
    const nextStore = deleteObject(store, pod).store;
    return {
      durable: { ...durable, store: nextStore },
      volatile,
      effects: [...notifyCache(store, nextStore, { verb: 'delete', pod }), respond(operation, 'lost')],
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
      // The only other message that the API server receives is the cache's `list`.
      return { durable, volatile, effects: [send(from, { kind: 'listed', ...toPodList(store) })] };
    }
    const { verb, pod } = message;
    const { store: nextStore } = verb === 'create' ? createObject(store, pod, null) : deleteObject(store, pod);
    // A duplicate create finds that its pod already exists. Reply with that pod's version, because that's the version
    // the controller has to wait for in the cache.
    const version = findStoredObject(nextStore, pod)?.version ?? nextStore.version;
    return {
      durable: { ...durable, store: nextStore },
      volatile,
      effects: [send(from, { kind: 'written', version, verb, pod }), ...notifyCache(store, nextStore, { verb, pod })],
    };
  };

  /** Sends the cache a watch event for a write, unless the write changed nothing. */
  const notifyCache = (before: ObjectStore<null>, after: ObjectStore<null>, { verb, pod }: PodWrite) =>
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
    // A gap in the versions means that the cache has missed an event, so it relists.
    if (version > cache.version + 1) return { ...unchanged, effects: [send(apiServerNode, { kind: 'list' })] };
    const shouldNotifyController = broken === 'edgeTriggered' && message.verb === 'delete';
    return {
      durable,
      volatile: { ...volatile, cache: applyPodWrite(cache, message, version) },
      effects: shouldNotifyController ? [send(controllerNode, { kind: 'news', version })] : [],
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
      return writing
        ? { durable, volatile: { ...volatile, owed: owed + 1 }, effects: [] }
        : createPod(durable, volatile);
    }
    // Ignore everything except the confirmation of the pending write.
    if (message.kind !== 'written' || writing?.pod !== message.pod || writing.verb !== message.verb) {
      return { durable, volatile, effects: [] };
    }
    const idleState = { ...volatile, writing: null, wrote: Math.max(wrote, message.version) };
    if (owed > 0) return createPod(durable, { ...idleState, owed: owed - 1 });
    return { durable, volatile: idleState, effects: [clearTimer('retry')] };
  };

  /** The control loop: compares the cached pods with the desired number, and creates or deletes at most one pod. */
  const reconcile = (
    durable: ReplicaSetDurable,
    volatile: ReplicaSetVolatile,
    { version, pods }: PodList,
  ): Reaction => {
    const unchanged: Reaction = { durable, volatile, effects: [] };
    if (volatile.writing) return unchanged;
    // Until the cache has seen the controller's last write, its list is too stale to act on.
    if (broken !== 'readsOldCache' && version < volatile.wrote) return unchanged;
    if (pods.length < desiredPodCount) return createPod(durable, volatile);
    const newestPod = pods.at(-1);
    return newestPod !== undefined && pods.length > desiredPodCount
      ? sendWrite(durable, volatile, { verb: 'delete', pod: newestPod })
      : unchanged;
  };

  const createPod = (durable: ReplicaSetDurable, volatile: ReplicaSetVolatile): Reaction => {
    const nameCount = durable.named + 1;
    return sendWrite({ ...durable, named: nameCount }, volatile, { verb: 'create', pod: `web-${nameCount}` });
  };

  /** Sends a write to the API server, and sets a timer to retry it if there's no response. */
  const sendWrite = (durable: ReplicaSetDurable, volatile: ReplicaSetVolatile, podWrite: PodWrite): Reaction => ({
    durable,
    volatile: { ...volatile, writing: podWrite },
    effects: [send(apiServerNode, { kind: 'write', ...podWrite }), setTimer('retry', 30, 40)],
  });

  const onTimer = (durable: ReplicaSetDurable, volatile: ReplicaSetVolatile, timer: ReplicaSetTimer): Reaction => {
    const { writing } = volatile;
    switch (timer) {
      case 'look': {
        const readEffects = writing ? [] : [send(cacheNode, { kind: 'read' })];
        return { durable, volatile, effects: [...readEffects, controlLoopTimer] };
      }
      case 'relist':
        return { durable, volatile, effects: [send(apiServerNode, { kind: 'list' }), relistTimer] };
      case 'retry':
        return writing ? sendWrite(durable, volatile, writing) : { durable, volatile, effects: [] };
    }
  };

  return {
    name: 'Kubernetes controller',
    newDisk: (self) => ({
      store: self === apiServerNode ? initialStore : null,
      named: initialPodCount,
    }),
    boot: (_, { self }) => {
      const cache = self === cacheNode ? toPodList(initialStore) : null;
      // A level-triggered controller checks the state periodically, even if it hasn't been notified of a change.
      const controlLoopEffects = self === controllerNode && broken !== 'edgeTriggered' ? [controlLoopTimer] : [];
      return {
        volatile: { cache, writing: null, wrote: 0, owed: 0 },
        effects: self === cacheNode ? [relistTimer] : controlLoopEffects,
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
        if (store) return `${store.objects.length} of ${desiredPodCount} pods`;
        return writing ? `waits: ${formatPodWrite(writing)}` : cache && `holds version ${cache.version}`;
      },
      summary: ({ store }, volatile) => {
        if (store) return summarisePodList(toPodList(store), true);
        if (volatile === null) return {};
        return volatile.cache ? summarisePodList(volatile.cache, false) : summariseController(volatile);
      },
      nodeNoun: (self) => ['the API server', 'the cache', 'the controller'][self],
      node: (self) => ['API server', 'Cache', 'Controller'][self] ?? '',
    },
  };
}

const summariseController = ({ writing, wrote, owed }: ReplicaSetVolatile): NodeSummary => ({
  facts: [
    ...(writing ? [{ name: 'asked to', value: formatPodWrite(writing) }] : []),
    ...(wrote > 0 ? [{ name: 'last wrote version', value: `${wrote}` }] : []),
    ...(owed > 0 ? [{ name: 'pods to replace', value: `${owed}` }] : []),
  ],
});
