/**
 * A protocol is a reducer: it takes one event at a time, and returns its next state and a list of effects. It has no
 * clock or randomness of its own, and can't access the network directly. The world provides all of those.
 */
import type { NodeSummary } from './node-summary.ts';

/** A node's zero-based index in the cluster. */
export type NodeId = number;
/** Operations are numbered from 0, in the order in which clients made their requests. */
export type OperationId = number;

export type NodeEvent<Message, Timer, Request> =
  | { readonly kind: 'message'; readonly from: NodeId; readonly message: Message }
  | { readonly kind: 'timer'; readonly timer: Timer }
  | { readonly kind: 'request'; readonly operation: OperationId; readonly request: Request };

export type NodeEffect<Message, Timer, Response> =
  | { readonly kind: 'send'; readonly to: NodeId; readonly message: Message }
  /**
   * The timer fires once, after a delay between `least` and `most` on the node's own clock. Setting it again restarts
   * it.
   */
  | { readonly kind: 'setTimer'; readonly timer: Timer; readonly least: number; readonly most: number }
  | { readonly kind: 'clearTimer'; readonly timer: Timer }
  /** Completes a client's request. */
  | { readonly kind: 'respond'; readonly operation: OperationId; readonly response: Response };

export interface NodeContext {
  readonly self: NodeId;
  /** The number of nodes in the cluster. */
  readonly size: number;
  /** The node's own clock, which may be wrong. */
  readonly clock: number;
}

/** The result of a step: the node's next state, and the effects for the simulator to apply. */
interface Reaction<Durable, Volatile, Message, Timer, Response> {
  readonly durable: Durable;
  readonly volatile: Volatile;
  readonly effects: readonly NodeEffect<Message, Timer, Response>[];
}

/**
 * The code that every node runs. `Durable` is the state on a node's disk, which survives a crash. `Volatile` is the
 * state in its memory, which doesn't. All states and messages are plain JSON values.
 */
export interface Protocol<Durable, Volatile, Message, Timer extends string, Request, Response> {
  /** The name that the learner sees, such as "Raft" or "Two-phase commit". */
  readonly name: string;
  /** Returns a new node's durable state, before its first boot. */
  readonly newDisk: (self: NodeId, size: number) => Durable;
  /** Called on the first start and on every restart. Returns the node's initial volatile state and effects. */
  readonly boot: (
    durable: Durable,
    context: NodeContext,
  ) => Pick<Reaction<Durable, Volatile, Message, Timer, Response>, 'volatile' | 'effects'>;
  /** One atomic step. The new durable state is persisted before any of the step's messages are sent. */
  readonly step: (
    durable: Durable,
    volatile: Volatile,
    event: NodeEvent<Message, Timer, Request>,
    context: NodeContext,
  ) => Reaction<Durable, Volatile, Message, Timer, Response>;
  readonly labels: ProtocolLabels<Durable, Volatile, Message, Timer, Request, Response>;
}

/** `data` informs the receiver or changes its state. A `question` expects an `answer` or a `refusal` in response. */
export type MessageKind = 'data' | 'question' | 'answer' | 'refusal';

/** A protocol's display text, for the diagram, the board and sentences. */
export interface ProtocolLabels<Durable, Volatile, Message, Timer, Request, Response> {
  /**
   * The message's label on the diagram, such as "RequestVote(term 2)". Every diagram label is limited to 22 characters.
   */
  readonly message: (message: Message) => string;
  /**
   * Describes the message in plain language for learners. `brief` includes the important value and fits in 24
   * characters, as in "vote? term 2". `noun` follows the sender's name in a sentence: "request for a vote in term 2"
   * becomes "A’s request for a vote in term 2 reaches B".
   */
  readonly describeMessage: (message: Message) => { readonly brief: string; readonly noun: string };
  /** Determines the message's shape and colour on the board. Defaults to `data`. */
  readonly messageKind?: (message: Message) => MessageKind;
  /** Overrides `brief` on the board, for when it omits a value that the player needs. */
  readonly messageOnBoard?: (message: Message) => string | undefined;
  /** The timer's name, such as "election timer". By default, sentences say that it "runs out". */
  readonly timer: (timer: Timer) => string;
  /** Describes the timer firing, if "runs out" isn't clear enough. For example, "Client 1 looks at its clock". */
  readonly timerSentence?: (timer: Timer, node: string) => string;
  /** The singular and plural names for a timer firing in a puzzle's budget. Defaults to "timeout" and "timeouts". */
  readonly firings?: readonly [singular: string, plural: string];
  /** The request's label on the diagram, such as "write x". */
  readonly request: (request: Request) => string;
  /** The request as a sentence with no full stop, such as "Client 1 writes x" or "Add milk on A". */
  readonly requestSentence: (request: Request, node: string) => string;
  readonly response: (response: Response) => string;
  /** Overrides `response` when it follows its request, to avoid repeating a word. For example, "x" in "read → x". */
  readonly result?: (response: Response) => string;
  /**
   * The node's most important current status, such as "leader, term 2" or "charged 20, answer owed", or `null` if it
   * has none. The diagram draws it as a bar beside the node.
   */
  readonly role: (durable: Durable, volatile: Volatile, self: NodeId) => string | null;
  /**
   * Summarises the node's state. While the node is down, `volatile` is `null` and the summary only covers what's on
   * disk. `clock` is the time on the node's own clock.
   */
  readonly summary: (durable: Durable, volatile: Volatile | null, self: NodeId, clock: number) => NodeSummary;
  /** Describes a state change that no message shows, such as "charged 20" or "voted for A", or returns `null`. */
  readonly change?: (
    before: { readonly durable: Durable; readonly volatile: Volatile },
    after: { readonly durable: Durable; readonly volatile: Volatile },
  ) => string | null;
  /** The node's name, such as "Coordinator". If absent, the nodes are called A, B, C and so on. */
  readonly node?: (self: NodeId, size: number) => string;
  /** How a sentence refers to the node, if not by its name. For example, "the coordinator". */
  readonly nodeNoun?: (self: NodeId, size: number) => string | undefined;
}

/** For generic code that works with any protocol. */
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
