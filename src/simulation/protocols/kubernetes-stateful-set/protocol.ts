/**
 * A StatefulSet with a single pod, `db-0`, on machines that may become unreachable. Each machine has a kubelet, the
 * program that starts and stops its pods. Normally the control plane waits until the kubelet confirms that the pod has
 * stopped. Two copies can run at once if a forced delete skips this confirmation. The model has one node for the API
 * server and the controllers, which share its store, and leaves out toleration times and volumes.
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
  /** A kubelet's heartbeat: the uid of the pod that it runs (or `null`), and how often the kubelet has started. */
  | { readonly kind: 'heartbeat'; readonly runs: number | null; readonly boot: number }
  /** What the kubelet should run, according to a version of the store. */
  | {
      readonly kind: 'pods';
      readonly version: number;
      readonly uid: number | null;
      readonly isDeleting: boolean;
      readonly boot: number;
    }
  | { readonly kind: 'stopped'; readonly uid: number };
type StatefulSetTimer = 'heartbeat' | `silence ${NodeId}`;
export type StatefulSetRequest = 'delete' | 'force-delete';

export interface StatefulSetDurable {
  /** The control plane's store. */
  readonly db0: Db0 | null;
  readonly version: number;
  /** At a kubelet: how often it has started. */
  readonly boots: number;
}
export interface StatefulSetVolatile {
  /** At the control plane: the kubelets that have been silent for too long. */
  readonly silent: readonly NodeId[];
  /**
   * The uid of the `db-0` that this kubelet runs, or `null` if it runs none. Containers stop when the machine crashes.
   */
  readonly runs: number | null;
  /** At a kubelet: the newest version it has seen since it started, or `null` before its first heartbeat. */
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

const machinesOf = (size: number): NodeId[] => Array.from({ length: size - 1 }, (_, index) => index + 1);
const reachable = (silent: readonly NodeId[], size: number): NodeId[] =>
  machinesOf(size).filter((machine) => !silent.includes(machine));
const heartbeatTimer = setTimer('heartbeat', 10);
const silenceTimer = (machine: NodeId) => setTimer(`silence ${machine}`, 40);
const machineOf = (timer: `silence ${NodeId}`): NodeId => Number(timer.slice('silence '.length));

/**
 * Node 0 is the control plane, and the others are machines that run pods (Kubernetes: Nodes; StatefulSet; Force Delete
 * StatefulSet Pods).
 */
export function statefulSet({ broken }: StatefulSetOptions = {}): StatefulSet {
  const onRequest = (
    durable: StatefulSetDurable,
    volatile: StatefulSetVolatile,
    operation: OperationId,
    wanted: StatefulSetRequest,
    size: number,
  ): Reaction => {
    const isForced = wanted === 'force-delete' || broken === 'forceDelete';
    return {
      durable: deleteDb0(durable, isForced, reachable(volatile.silent, size)),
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
      const isOver = db0?.uid === message.uid && db0.isDeleting;
      const after = isOver ? scheduleDb0(durable, message.uid + 1, reachable(volatile.silent, size)) : durable;
      return { durable: after, volatile, effects: [] };
    }
    if (message.kind !== 'heartbeat') return { durable, volatile, effects: [] };
    const silent = volatile.silent.filter((machine) => machine !== from);
    const bound = db0?.node === null ? scheduleDb0(durable, db0.uid, reachable(silent, size)) : durable;
    const own = bound.db0?.node === from ? bound.db0 : null;
    const pods = {
      kind: 'pods',
      version: bound.version,
      uid: own?.uid ?? null,
      isDeleting: own?.isDeleting ?? false,
      boot: message.boot,
    } as const;
    return {
      durable: bound,
      volatile: { ...volatile, silent },
      effects: [send(from, pods), silenceTimer(from)],
    };
  };

  const receiveAtKubelet = (
    durable: StatefulSetDurable,
    volatile: StatefulSetVolatile,
    message: StatefulSetMessage,
  ): Reaction => {
    const unchanged: Reaction = { durable, volatile, effects: [] };
    if (message.kind !== 'pods') return unchanged;
    // Ignore a message that was meant for an earlier start of this kubelet, or that is older than what it has already
    // seen.
    const isOld = volatile.seen === null || message.boot !== durable.boots || message.version < volatile.seen;
    if (isOld && broken !== 'readsOldCache') return unchanged;
    const { version, uid, isDeleting } = message;
    return {
      durable,
      volatile: { ...volatile, runs: isDeleting ? null : uid, seen: version },
      effects: isDeleting && uid !== null ? [send(controlPlaneNode, { kind: 'stopped', uid })] : [],
    };
  };

  /**
   * Sends a kubelet's heartbeat. The first one after a start also raises the count of starts, because `boot` cannot
   * write to the disk.
   */
  const beat = (durable: StatefulSetDurable, volatile: StatefulSetVolatile): Reaction => {
    const { runs, seen } = volatile;
    const boots = durable.boots + (seen === null ? 1 : 0);
    return {
      durable: { ...durable, boots },
      volatile: { ...volatile, seen: seen ?? 0 },
      effects: [send(controlPlaneNode, { kind: 'heartbeat', runs, boot: boots }), heartbeatTimer],
    };
  };

  /** A machine has been silent for too long, so the control plane deletes the pod that is bound to it. */
  const evict = (
    durable: StatefulSetDurable,
    volatile: StatefulSetVolatile,
    machine: NodeId,
    size: number,
  ): Reaction => {
    const silent = [...volatile.silent.filter((other) => other !== machine), machine].sort((one, other) => one - other);
    const isBound = durable.db0?.node === machine;
    return {
      durable: isBound ? deleteDb0(durable, false, reachable(silent, size)) : durable,
      volatile: { ...volatile, silent },
      effects: [],
    };
  };

  return {
    name: 'Kubernetes StatefulSet',
    // At first, `db-0` is bound to the first machine, which is node 1.
    newDisk: (self) => ({
      db0: self === controlPlaneNode ? { uid: 1, node: 1, isDeleting: false } : null,
      version: 1,
      boots: 0,
    }),
    boot: (_, { self, size }) => ({
      volatile: { silent: [], runs: null, seen: null },
      effects: self === controlPlaneNode ? machinesOf(size).map(silenceTimer) : [heartbeatTimer],
    }),
    step: (durable, volatile, event, { self, size }) => {
      if (event.kind === 'request') return onRequest(durable, volatile, event.operation, event.request, size);
      if (event.kind === 'timer') {
        return event.timer === 'heartbeat'
          ? beat(durable, volatile)
          : evict(durable, volatile, machineOf(event.timer), size);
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
        // A kubelet ignores an order that answers a heartbeat from before its restart, so tell the two apart.
        const boot = message.boot > 1 ? `boot ${message.boot}` : '';
        if (message.kind === 'heartbeat') {
          const runs = message.runs === null ? 'nothing' : `db-0 #${message.runs}`;
          return { brief: 'heartbeat', noun: `heartbeat (${boot && `${boot}, `}running ${runs})` };
        }
        const verb = message.isDeleting ? 'stop' : 'run';
        return message.uid === null
          ? { brief: 'run nothing', noun: `order to run nothing${boot && ` (${boot})`}` }
          : { brief: `${verb} db-0`, noun: `order to ${verb} db-0 #${message.uid}${boot && ` (${boot})`}` };
      },
      messageKind: createMessageKindLookup({ heartbeat: 'question', stopped: 'answer' }),
      messageOnBoard: (message) => {
        if (message.kind === 'stopped') return `stopped #${message.uid}`;
        const boot = message.boot > 1 ? `, boot ${message.boot}` : '';
        if (message.kind === 'heartbeat') {
          return `${message.runs === null ? 'heartbeat' : `I run #${message.runs}`}${boot}`;
        }
        return message.uid === null
          ? `run nothing, v${message.version}${boot}`
          : `${message.isDeleting ? 'stop' : 'run'} #${message.uid}, v${message.version}${boot}`;
      },
      timer: (timer) =>
        timer === 'heartbeat' ? 'heartbeat timer' : `timer for node ${nodeLetter(machineOf(timer) - 1)}`,
      timerSentence: (timer, node) =>
        timer === 'heartbeat'
          ? `${node} sends a heartbeat`
          : `${node} declares ${machineName(machineOf(timer))} unreachable`,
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
        self === controlPlaneNode ? controlPlaneSummary(durable, volatile) : kubeletSummary(durable, volatile),
      nodeNoun: (self) => (self === controlPlaneNode ? 'the control plane' : undefined),
      node: (self) => (self === controlPlaneNode ? 'Control plane' : machineName(self)),
    },
  };
}

const machineName = (machine: NodeId): string => `Node ${nodeLetter(machine - 1)}`;

function controlPlaneSummary({ db0, version }: StatefulSetDurable, memory: StatefulSetVolatile | null): NodeSummary {
  const silent = memory?.silent ?? [];
  const machine = db0?.node == null ? null : machineName(db0.node);
  return {
    role: `at v${version}`,
    facts: [
      { name: `db-0 #${db0?.uid}`, value: machine ? `on ${machine}` : 'pending', isOnDisk: true },
      ...(db0?.isDeleting && machine ? [{ name: 'deletion awaits', value: machine, isOnDisk: true }] : []),
      ...(silent.length > 0 ? [{ name: 'silent', value: silent.map(machineName).join(', ') }] : []),
    ],
  };
}

function kubeletSummary({ boots }: StatefulSetDurable, kubelet: StatefulSetVolatile | null): NodeSummary {
  const saved = boots === 0 ? [] : [{ name: 'boot', value: `${boots}`, isOnDisk: true }];
  if (kubelet === null) return { facts: saved };
  const { runs, seen } = kubelet;
  return {
    facts: [
      { name: 'runs', value: runs === null ? 'nothing' : `db-0 #${runs}` },
      ...(seen === null ? [] : [{ name: 'knows', value: `v${seen}` }]),
      ...saved,
    ],
  };
}
