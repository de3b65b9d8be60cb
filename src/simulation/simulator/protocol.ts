/**
 * A protocol is a reducer: it takes one event at a time, and returns its next state and the effects it asks for. It has
 * no clock and no randomness of its own, and it cannot touch the network. All of these belong to the world.
 */
import type { NodeSummary } from './node-summary.ts';

/** A node's index in the cluster, from 0. */
export type NodeId = number;
/** An operation's number, counted from 0 in the order in which clients made their requests. */
export type OperationId = number;

export type NodeEvent<Message, Timer, Request> =
  | { readonly kind: 'message'; readonly from: NodeId; readonly message: Message }
  | { readonly kind: 'timer'; readonly timer: Timer }
  | { readonly kind: 'request'; readonly operation: OperationId; readonly request: Request };

export type NodeEffect<Message, Timer, Response> =
  | { readonly kind: 'send'; readonly to: NodeId; readonly message: Message }
  /** Fires once, after `least` to `most` units of the node's own clock. Setting the timer again restarts it. */
  | { readonly kind: 'setTimer'; readonly timer: Timer; readonly least: number; readonly most: number }
  | { readonly kind: 'clearTimer'; readonly timer: Timer }
  | { readonly kind: 'respond'; readonly operation: OperationId; readonly response: Response };

export interface NodeContext {
  readonly self: NodeId;
  /** How many nodes the cluster has. */
  readonly size: number;
  /** The node's own clock, which may be wrong. */
  readonly clock: number;
}

interface Reaction<Durable, Volatile, Message, Timer, Response> {
  readonly durable: Durable;
  readonly volatile: Volatile;
  readonly effects: readonly NodeEffect<Message, Timer, Response>[];
}

/**
 * What every node runs. `Durable` is the state on a node's disk, which survives a crash. `Volatile` is the state in its
 * memory, which does not. All states and messages are plain JSON values.
 */
export interface Protocol<Durable, Volatile, Message, Timer extends string, Request, Response> {
  /** The name that the learner sees, such as "Raft" or "Two-phase commit". */
  readonly name: string;
  /** What a new node has on its disk before it first boots. */
  readonly newDisk: (self: NodeId, size: number) => Durable;
  /** Called at the first start and at each restart. Returns what the node then has in memory, and its first effects. */
  readonly boot: (
    durable: Durable,
    context: NodeContext,
  ) => Pick<Reaction<Durable, Volatile, Message, Timer, Response>, 'volatile' | 'effects'>;
  /** One atomic step. Whatever it makes durable is on disk before any of its messages leave. */
  readonly step: (
    durable: Durable,
    volatile: Volatile,
    event: NodeEvent<Message, Timer, Request>,
    context: NodeContext,
  ) => Reaction<Durable, Volatile, Message, Timer, Response>;
  readonly labels: ProtocolLabels<Durable, Volatile, Message, Timer, Request, Response>;
}

/** `data` tells the receiver something or changes it, and a `question` asks for an `answer` or a `refusal`. */
export type MessageKind = 'data' | 'question' | 'answer' | 'refusal';

/** What to call the parts of a protocol on the diagram, on the board and in sentences. */
export interface ProtocolLabels<Durable, Volatile, Message, Timer, Request, Response> {
  /** The label on the diagram, such as "RequestVote(term 2)". Like all labels there, it has room for 22 characters. */
  readonly message: (message: Message) => string;
  /**
   * The same for learners. `brief` has the value that matters, as in "vote? term 2", in 24 characters. `noun` follows
   * the sender’s name in sentences: "request for a vote in term 2" as in "A’s request for a vote in term 2 reaches B".
   */
  readonly describeMessage: (message: Message) => { readonly brief: string; readonly noun: string };
  /** Decides the shape and the colour of a message on the board. The default is `data`. */
  readonly messageKind?: (message: Message) => MessageKind;
  /** What a message says on the board, where `brief` leaves out a value that a player needs. */
  readonly messageOnBoard?: (message: Message) => string | undefined;
  /** A noun, such as "election timer". Sentences say that it runs out. */
  readonly timer: (timer: Timer) => string;
  /** What happens when the timer fires, if "runs out" does not say it: "Client 1 looks at its clock". */
  readonly timerSentence?: (timer: Timer, node: string) => string;
  /** What a puzzle counts when it limits how often timers fire, if these are no timeouts. */
  readonly firings?: readonly [one: string, many: string];
  /** The label on the diagram, such as "write x". */
  readonly request: (request: Request) => string;
  /** The request as a whole sentence without its full stop: "Client 1 writes x", "Add milk on A". */
  readonly requestSentence: (request: Request, node: string) => string;
  readonly response: (response: Response) => string;
  /** The response where it follows its request, if that would repeat a word: "x" in "read → x". */
  readonly result?: (response: Response) => string;
  /**
   * The most important thing about the node at the moment, such as "leader, term 2" or "charged 20, answer owed". The
   * diagram draws it as a bar beside the node. `null` for none.
   */
  readonly role: (durable: Durable, volatile: Volatile, self: NodeId) => string | null;
  /**
   * What the node holds. While it is down, `volatile` is `null` and the summary names only what is on disk. `clock` is the
   * node's own.
   */
  readonly summary: (durable: Durable, volatile: Volatile | null, self: NodeId, clock: number) => NodeSummary;
  /** A change at the node that no message shows, such as "charged 20" or "voted for A". `null` for none. */
  readonly change?: (
    before: { readonly durable: Durable; readonly volatile: Volatile },
    after: { readonly durable: Durable; readonly volatile: Volatile },
  ) => string | null;
  /** The node's name, such as "Coordinator". If absent, the nodes are called A, B, C and so on. */
  readonly node?: (self: NodeId, size: number) => string;
  /** What a sentence calls the node, if not by its name: "the coordinator". */
  readonly nodeNoun?: (self: NodeId, size: number) => string | undefined;
}

/** Any protocol, for code that treats all protocols alike. */
// oxlint-disable-next-line typescript/no-explicit-any -- code that accepts any protocol never looks inside these six types
export type AnyProtocol = Protocol<any, any, any, any, any, any>;

export type DurableOf<P> =
  P extends Protocol<infer Durable, infer _V, infer _M, infer _T, infer _Q, infer _R> ? Durable : never;
export type VolatileOf<P> =
  P extends Protocol<infer _D, infer Volatile, infer _M, infer _T, infer _Q, infer _R> ? Volatile : never;
export type MessageOf<P> =
  P extends Protocol<infer _D, infer _V, infer Message, infer _T, infer _Q, infer _R> ? Message : never;
export type TimerOf<P> =
  P extends Protocol<infer _D, infer _V, infer _M, infer Timer, infer _Q, infer _R> ? Timer : never;
export type RequestOf<P> =
  P extends Protocol<infer _D, infer _V, infer _M, infer _T, infer Request, infer _R> ? Request : never;
export type ResponseOf<P> =
  P extends Protocol<infer _D, infer _V, infer _M, infer _T, infer _Q, infer Response> ? Response : never;
