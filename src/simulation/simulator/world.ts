/**
 * The complete state of a run: the nodes, the packets in flight, the cut links, the faults that may still happen, and
 * what clients requested and were told. A world is immutable, and `apply` returns the next one.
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
 * How many more times each kind of move may be made. The budget is part of the state, so two worlds with different
 * budgets are different.
 */
export interface FaultBudget {
  readonly crashes: number;
  readonly drops: number;
  readonly duplicates: number;
  readonly pauses: number;
  readonly cuts: number;
  /** Single ticks of one node's clock, which make the clocks differ. */
  readonly ticks: number;
  /** How often timers may fire. `Infinity` if a search ends without such a limit. */
  readonly fires: number;
}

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
  /** How many nodes the cluster has. */
  readonly size: number;
  readonly budget: FaultBudget;
  /**
   * For each node, the requests that it gets from outside the cluster, in order. Whoever makes them, here called the
   * node's client, waits for an answer before the next request. In some protocols, such as Raft, the clients are nodes
   * themselves, and the requests are made at those nodes.
   */
  readonly requests: readonly (readonly RequestOf<P>[])[];
  /** Nodes that never crash or pause, such as the nodes that play the clients of a protocol. */
  readonly sheltered?: readonly NodeId[];
  /**
   * Whether a search treats two worlds as different if only their histories differ. Needed if a goal or an invariant
   * looks at the history, which every world records in any case.
   */
  readonly comparesHistory: boolean;
}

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
  readonly clock: number;
}

/**
 * A message in flight. `key` is a text that contains the sender, the receiver and the message. Packets with the same
 * key are merged into one.
 */
export interface Packet<P extends AnyProtocol> {
  readonly key: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: MessageOf<P>;
}

/**
 * What a client did and saw. Events are listed in the order in which they happened, so an event's index serves as its
 * timestamp.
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
  /** Sorted by `key`. */
  readonly network: readonly Packet<P>[];
  /** The cut links, sorted, with the smaller node of each first. */
  readonly cuts: readonly (readonly [NodeId, NodeId])[];
  readonly budget: FaultBudget;
  /** How many of its requests each node's client has made. */
  readonly requestsMade: readonly number[];
  /** The operation that each node's client is waiting for, or `null`. */
  readonly waiting: readonly (OperationId | null)[];
  readonly history: readonly HistoryEvent<P>[];
}

export const isLinkCut = ({ cuts }: Pick<World<AnyProtocol>, 'cuts'>, one: NodeId, other: NodeId): boolean =>
  cuts.some(([low, high]) => (low === one && high === other) || (low === other && high === one));
