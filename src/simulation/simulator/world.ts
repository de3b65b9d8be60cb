/**
 * A world is the complete state of a simulated system: the nodes, the packets in flight, the cut links, the remaining
 * fault budget, and the clients' requests and responses. Worlds are immutable, and `applyMove` returns the next one.
 */
import type {
  AnyProtocol,
  DurableOf,
  MessageOf,
  NodeId,
  OperationId,
  RequestOf,
  ResponseOf,
  TimerOf,
  VolatileOf,
} from './protocol.ts';

/**
 * How many more times each kind of move can be made. The budget is part of the state, so two worlds with different
 * budgets count as different. The timed driver doesn't enforce it.
 */
export interface FaultBudget {
  readonly crashes: number;
  readonly drops: number;
  readonly duplicates: number;
  readonly pauses: number;
  readonly cuts: number;
  /** Each tick advances a single node's clock, which creates clock skew. */
  readonly ticks: number;
  /** How many times timers can fire. Use `Infinity` if the search terminates without this limit. */
  readonly fires: number;
}

/** A budget that allows no faults, but any number of timer firings. */
export const noFaults: FaultBudget = {
  crashes: 0,
  drops: 0,
  duplicates: 0,
  pauses: 0,
  cuts: 0,
  ticks: 0,
  fires: Infinity,
};

/**
 * Everything needed to start a run: a protocol, the number of nodes, the clients' requests, and the faults that may
 * happen.
 */
export interface RunConfig<P extends AnyProtocol> {
  readonly protocol: P;
  /** The number of nodes in the cluster. */
  readonly size: number;
  readonly budget: FaultBudget;
  /**
   * For each node, the requests that it receives from outside the cluster, in order. We call their sender the node's
   * client, and it waits for each response before sending the next request. In some protocols, such as Raft, the
   * clients are nodes themselves, so the requests are made at those nodes.
   */
  readonly requests: readonly (readonly RequestOf<P>[])[];
  /** Nodes that never crash or pause, such as the nodes that act as a protocol's clients. */
  readonly sheltered?: readonly NodeId[];
  /**
   * Whether a search distinguishes between worlds that differ only in their history. Set this if a goal or an invariant
   * reads the history. Worlds record their history either way.
   */
  readonly comparesHistory: boolean;
}

/** A timer that's been set and hasn't fired yet. Its delay is between `least` and `most`, on the node's own clock. */
export interface ArmedTimer<Timer> {
  readonly timer: Timer;
  readonly least: number;
  readonly most: number;
}

export interface NodeState<P extends AnyProtocol> {
  readonly status: 'up' | 'paused' | 'down';
  readonly durable: DurableOf<P>;
  /** `null` while the node is down. */
  readonly volatile: VolatileOf<P> | null;
  /** Sorted by name. */
  readonly timers: readonly ArmedTimer<TimerOf<P>>[];
  /** The time on the node's own clock. It starts at 0, and each `tick` move adds 1. */
  readonly clock: number;
}

/**
 * A message in flight. `key` is a string made from the sender, the receiver and the message. Packets with the same key
 * are merged.
 */
export interface Packet<P extends AnyProtocol> {
  readonly key: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: MessageOf<P>;
}

/**
 * A client's request (`invoked`) or the response to it (`returned`). Events are listed in the order in which they
 * happened, so an event's index serves as its timestamp.
 */
export type HistoryEvent<P extends AnyProtocol> =
  | { readonly kind: 'invoked'; readonly operation: OperationId; readonly node: NodeId; readonly request: RequestOf<P> }
  | {
      readonly kind: 'returned';
      readonly operation: OperationId;
      readonly node: NodeId;
      readonly response: ResponseOf<P>;
    };

export interface World<P extends AnyProtocol> {
  readonly nodes: readonly NodeState<P>[];
  /** The packets in flight, sorted by `key`. */
  readonly network: readonly Packet<P>[];
  /** The cut links, sorted. Each pair has the lower node ID first. */
  readonly cuts: readonly (readonly [NodeId, NodeId])[];
  readonly budget: FaultBudget;
  /** The number of requests that each node's client has made so far. */
  readonly requestsMade: readonly number[];
  /** The operation that each node's client is waiting for, or `null`. */
  readonly waiting: readonly (OperationId | null)[];
  readonly history: readonly HistoryEvent<P>[];
}

export const isLinkCut = ({ cuts }: Pick<World<AnyProtocol>, 'cuts'>, a: NodeId, b: NodeId): boolean =>
  cuts.some(([low, high]) => (low === a && high === b) || (low === b && high === a));
