/**
 * A StatefulSet with a single pod, `db-0`, on machines that may become unreachable. Each machine has a kubelet, the
 * agent that starts and stops its pods. The control plane normally waits for the kubelet to confirm that the pod has
 * stopped before replacing it. If a forced delete skips this confirmation, two instances can run at once.
 *
 * The model uses one node for the API server and the controllers, which share its store. It leaves out toleration times
 * and volumes.
 */
import { createMessageKindLookup } from '#simulation/protocols/kit/families/message-kinds.ts';
import { respond, send, setTimer } from '#simulation/simulator/effects.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { NodeId, OperationId, Protocol } from '#simulation/simulator/protocol.ts';
import { scheduleDb0, deleteDb0, type Db0 } from './db0-object.ts';

export interface StatefulSetOptions {
  readonly broken?: StatefulSetBrokenRule | undefined;
}
export type StatefulSetBrokenRule = 'forceDelete' | 'readsOldCache';

type StatefulSetMessage =
  /**
   * `runs` is the UID of the pod that the kubelet is running, if any. `boot` counts how often the kubelet has started.
   */
  | { readonly kind: 'heartbeat'; readonly runs: number | null; readonly boot: number }
  /**
   * The reply to a heartbeat: which pod the kubelet should run as of this store version (`uid` is `null` for none), and
   * whether it should stop that pod instead. It echoes `boot`.
   */
  | {
      readonly kind: 'pods';
      readonly version: number;
      readonly uid: number | null;
      readonly isDeleting: boolean;
      readonly boot: number;
    }
  /** The kubelet's confirmation that it isn't running this pod any more. */
  | { readonly kind: 'stopped'; readonly uid: number };
/** `silence 2` is the control plane's heartbeat timeout for node 2. */
type StatefulSetTimer = 'heartbeat' | `silence ${NodeId}`;
export type StatefulSetRequest = 'delete' | 'force-delete';

export interface StatefulSetDurable {
  /** Control plane only: `db0` and `version` make up its store. */
  readonly db0: Db0 | null;
  readonly version: number;
  /** Kubelet only: how many times it has started. */
  readonly boots: number;
}
export interface StatefulSetVolatile {
  /** Control plane only: the machines whose heartbeats have timed out. */
  readonly silent: readonly NodeId[];
  /**
   * Kubelet only: the UID of the `db-0` that it's running, or `null` if there isn't one. This is volatile because
   * containers stop when the machine crashes.
   */
  readonly runs: number | null;
  /** Kubelet only: the newest store version that it has seen since starting, or `null` before its first heartbeat. */
  readonly seen: number | null;
}
export type StatefulSet = Protocol<
  StatefulSetDurable,
  StatefulSetVolatile,
  StatefulSetMessage,
  StatefulSetTimer,
  StatefulSetRequest,
  'deleted'
>;
type Reaction = ReturnType<StatefulSet['step']>;

export const controlPlaneNode: NodeId = 0;

const listMachines = (size: number): NodeId[] => Array.from({ length: size - 1 }, (_, index) => index + 1);
const listReachableMachines = (silent: readonly NodeId[], size: number): NodeId[] =>
  listMachines(size).filter((machine) => !silent.includes(machine));
const heartbeatTimer = setTimer('heartbeat', 10);
const setSilenceTimer = (machine: NodeId) => setTimer(`silence ${machine}`, 40);
const parseSilenceTimer = (timer: `silence ${NodeId}`): NodeId => Number(timer.slice('silence '.length));

/**
 * Node 0 is the control plane, and the others are machines that run pods (Kubernetes: Nodes; StatefulSet; Force Delete
 * StatefulSet Pods).
 */
export function statefulSet({ broken }: StatefulSetOptions = {}): StatefulSet {
  const onRequest = (
    durable: StatefulSetDurable,
    volatile: StatefulSetVolatile,
    operation: OperationId,
    request: StatefulSetRequest,
    size: number,
  ): Reaction => {
    const isForced = request === 'force-delete' || broken === 'forceDelete';
    return {
      durable: deleteDb0(durable, isForced, listReachableMachines(volatile.silent, size)),
      volatile,
      effects: [respond(operation, 'deleted')],
    };
  };

  const receiveAtControlPlane = (
    durable: StatefulSetDurable,
    volatile: StatefulSetVolatile,
    from: NodeId,
    message: StatefulSetMessage,
    size: number,
  ): Reaction => {
    const { db0 } = durable;
    if (message.kind === 'stopped') {
      const isDeletionConfirmed = db0?.uid === message.uid && db0.isDeleting;
      const nextDurable = isDeletionConfirmed
        ? scheduleDb0(durable, message.uid + 1, listReachableMachines(volatile.silent, size))
        : durable;
      return { durable: nextDurable, volatile, effects: [] };
    }
    if (message.kind !== 'heartbeat') return { durable, volatile, effects: [] };
    const silent = volatile.silent.filter((machine) => machine !== from);
    // If the pod is still pending, it can be scheduled now that a machine is reachable.
    const nextDurable =
      db0?.node === null ? scheduleDb0(durable, db0.uid, listReachableMachines(silent, size)) : durable;
    const assignedPod = nextDurable.db0?.node === from ? nextDurable.db0 : null;
    const reply = {
      kind: 'pods',
      version: nextDurable.version,
      uid: assignedPod?.uid ?? null,
      isDeleting: assignedPod?.isDeleting ?? false,
      boot: message.boot,
    } as const;
    return {
      durable: nextDurable,
      volatile: { ...volatile, silent },
      effects: [send(from, reply), setSilenceTimer(from)],
    };
  };

  const receiveAtKubelet = (
    durable: StatefulSetDurable,
    volatile: StatefulSetVolatile,
    message: StatefulSetMessage,
  ): Reaction => {
    const unchanged: Reaction = { durable, volatile, effects: [] };
    if (message.kind !== 'pods') return unchanged;
    // Ignore a reply to a heartbeat from before the kubelet restarted, or a reply that's older than one it has seen. If
    // `seen` is `null`, it hasn't sent a heartbeat since starting, so `boots` is still the previous start's number.
    const isStale = volatile.seen === null || message.boot !== durable.boots || message.version < volatile.seen;
    if (isStale && broken !== 'readsOldCache') return unchanged;
    const { version, uid, isDeleting } = message;
    return {
      durable,
      volatile: { ...volatile, runs: isDeleting ? null : uid, seen: version },
      effects: isDeleting && uid !== null ? [send(controlPlaneNode, { kind: 'stopped', uid })] : [],
    };
  };

  /**
   * Sends a kubelet's heartbeat. The first heartbeat after a start also increments `boots`, because the protocol's
   * `boot` function can't write to disk.
   */
  const sendHeartbeat = (durable: StatefulSetDurable, volatile: StatefulSetVolatile): Reaction => {
    const { runs, seen } = volatile;
    const boots = durable.boots + (seen === null ? 1 : 0);
    return {
      durable: { ...durable, boots },
      volatile: { ...volatile, seen: seen ?? 0 },
      effects: [send(controlPlaneNode, { kind: 'heartbeat', runs, boot: boots }), heartbeatTimer],
    };
  };

  /**
   * Marks a machine as unreachable after its heartbeat timeout, and requests deletion of the pod if it's bound there.
   */
  const evict = (
    durable: StatefulSetDurable,
    volatile: StatefulSetVolatile,
    machine: NodeId,
    size: number,
  ): Reaction => {
    const silent = [...volatile.silent.filter((node) => node !== machine), machine].sort((a, b) => a - b);
    const isBound = durable.db0?.node === machine;
    return {
      durable: isBound ? deleteDb0(durable, false, listReachableMachines(silent, size)) : durable,
      volatile: { ...volatile, silent },
      effects: [],
    };
  };

  return {
    name: 'Kubernetes StatefulSet',
    // `db-0` starts out bound to the first machine, which is node 1.
    newDisk: (self) => ({
      db0: self === controlPlaneNode ? { uid: 1, node: 1, isDeleting: false } : null,
      version: 1,
      boots: 0,
    }),
    boot: (_, { self, size }) => ({
      volatile: { silent: [], runs: null, seen: null },
      effects: self === controlPlaneNode ? listMachines(size).map(setSilenceTimer) : [heartbeatTimer],
    }),
    step: (durable, volatile, event, { self, size }) => {
      if (event.kind === 'request') return onRequest(durable, volatile, event.operation, event.request, size);
      if (event.kind === 'timer') {
        return event.timer === 'heartbeat'
          ? sendHeartbeat(durable, volatile)
          : evict(durable, volatile, parseSilenceTimer(event.timer), size);
      }
      return self === controlPlaneNode
        ? receiveAtControlPlane(durable, volatile, event.from, event.message, size)
        : receiveAtKubelet(durable, volatile, event.message);
    },
    labels: {
      message: (message) => {
        if (message.kind === 'heartbeat') {
          return message.runs === null ? 'Heartbeat' : `Heartbeat (runs #${message.runs})`;
        }
        if (message.kind === 'stopped') return `stopped db-0 #${message.uid}`;
        if (message.uid === null) return 'run nothing';
        return `${message.isDeleting ? 'stop' : 'run'} db-0 #${message.uid}`;
      },
      describeMessage: (message) => {
        if (message.kind === 'stopped') {
          return { brief: 'stopped', noun: `confirmation that db-0 #${message.uid} has stopped` };
        }
        // A kubelet ignores replies to heartbeats from before its restart, so the label shows the boot number.
        const bootLabel = message.boot > 1 ? `boot ${message.boot}` : '';
        if (message.kind === 'heartbeat') {
          const podLabel = message.runs === null ? 'nothing' : `db-0 #${message.runs}`;
          return { brief: 'heartbeat', noun: `heartbeat (${bootLabel && `${bootLabel}, `}running ${podLabel})` };
        }
        const verb = message.isDeleting ? 'stop' : 'run';
        return message.uid === null
          ? { brief: 'run nothing', noun: `order to run nothing${bootLabel && ` (${bootLabel})`}` }
          : { brief: `${verb} db-0`, noun: `order to ${verb} db-0 #${message.uid}${bootLabel && ` (${bootLabel})`}` };
      },
      messageKind: createMessageKindLookup({ heartbeat: 'question', stopped: 'answer' }),
      messageOnBoard: (message) => {
        if (message.kind === 'stopped') return `stopped #${message.uid}`;
        const bootSuffix = message.boot > 1 ? `, boot ${message.boot}` : '';
        if (message.kind === 'heartbeat') {
          return `${message.runs === null ? 'heartbeat' : `I run #${message.runs}`}${bootSuffix}`;
        }
        return message.uid === null
          ? `run nothing, v${message.version}${bootSuffix}`
          : `${message.isDeleting ? 'stop' : 'run'} #${message.uid}, v${message.version}${bootSuffix}`;
      },
      timer: (timer) =>
        timer === 'heartbeat' ? 'heartbeat timer' : `timer for node ${nodeLetter(parseSilenceTimer(timer) - 1)}`,
      timerSentence: (timer, node) =>
        timer === 'heartbeat'
          ? `${node} sends a heartbeat`
          : `${node} declares ${getMachineName(parseSilenceTimer(timer))} unreachable`,
      request: (request) => `${request} db-0`,
      requestSentence: (request) => `An operator ${request}s db-0`,
      response: (response) => response,
      role: ({ db0 }, { runs }) => {
        if (runs !== null) return `runs db-0 #${runs}`;
        if (!db0) return null;
        if (db0.isDeleting) return `db-0 #${db0.uid} deleting`;
        return `db-0 #${db0.uid} ${db0.node === null ? 'pending' : `on ${nodeLetter(db0.node - 1)}`}`;
      },
      summary: (durable, volatile, self) =>
        self === controlPlaneNode ? summariseControlPlane(durable, volatile) : summariseKubelet(durable, volatile),
      nodeNoun: (self) => (self === controlPlaneNode ? 'the control plane' : undefined),
      node: (self) => (self === controlPlaneNode ? 'Control plane' : getMachineName(self)),
    },
  };
}

/** Node 0 is the control plane, so the letters start at node 1, which is "Node A". */
const getMachineName = (machine: NodeId): string => `Node ${nodeLetter(machine - 1)}`;

function summariseControlPlane(
  { db0, version }: StatefulSetDurable,
  volatile: StatefulSetVolatile | null,
): NodeSummary {
  const silent = volatile?.silent ?? [];
  const machineName = db0?.node == null ? null : getMachineName(db0.node);
  return {
    role: `at v${version}`,
    facts: [
      { name: `db-0 #${db0?.uid}`, value: machineName ? `on ${machineName}` : 'pending', isOnDisk: true },
      ...(db0?.isDeleting && machineName ? [{ name: 'deletion awaits', value: machineName, isOnDisk: true }] : []),
      ...(silent.length > 0 ? [{ name: 'silent', value: silent.map(getMachineName).join(', ') }] : []),
    ],
  };
}

function summariseKubelet({ boots }: StatefulSetDurable, kubelet: StatefulSetVolatile | null): NodeSummary {
  const durableFacts = boots === 0 ? [] : [{ name: 'boot', value: `${boots}`, isOnDisk: true }];
  if (kubelet === null) return { facts: durableFacts };
  const { runs, seen } = kubelet;
  return {
    facts: [
      { name: 'runs', value: runs === null ? 'nothing' : `db-0 #${runs}` },
      ...(seen === null ? [] : [{ name: 'knows', value: `v${seen}` }]),
      ...durableFacts,
    ],
  };
}
