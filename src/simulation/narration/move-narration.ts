/**
 * A protocol's narration explains what a node decided in one move, and why. It's derived from the node's state and the
 * messages that the node sent, so it stays true when one of the protocol's rules is disabled.
 */
import type { ExampleOptions } from '#simulation/protocols/kit/catalog-entry.ts';
import type {
  AnyProtocol,
  DurableOf,
  MessageOf,
  NodeId,
  RequestOf,
  ResponseOf,
  TimerOf,
  VolatileOf,
} from '#simulation/simulator/protocol.ts';
import type { World } from '#simulation/simulator/world.ts';

export interface ProtocolNarration<P extends AnyProtocol = AnyProtocol> {
  /** Explains how the node handled a message. */
  readonly message: (step: NodeMove<P>, message: MessageOf<P>) => MoveNarration;
  /** `timer` and `request` return `null` if there's nothing to add to `step.sentence`. */
  readonly timer?: (step: NodeMove<P>, timer: TimerOf<P>) => MoveNarration | null;
  readonly request?: (step: NodeMove<P>, request: RequestOf<P>) => MoveNarration | null;
}

/**
 * A move in which one node handled a message, a timer or a request. Narrations call it `step`, to tell it apart from
 * the simulator's `Move`. Node names are in their mid-sentence form, such as "the shop".
 */
export interface NodeMove<P extends AnyProtocol = AnyProtocol> {
  /** The node that handled the move. */
  readonly self: NodeId;
  /** The name of the node `self`. */
  readonly name: string;
  /** The node that sent the message. For a timer or a request, this is `self`. */
  readonly from: NodeId;
  /** The name of the node `from`. */
  readonly senderName: string;
  /** Every node's name, indexed by node ID. */
  readonly names: readonly string[];
  /** The message as a noun phrase, such as "A’s request for a vote in term 1". Empty for a timer or a request. */
  readonly messageNoun: string;
  /** The sentence that describes the move itself, such as "A proposes x". */
  readonly sentence: string;
  readonly stateBefore: RunningNode<P>;
  /**
   * The node's state after the move. Many narrations use `stateAfter.durable === stateBefore.durable` (or `volatile`)
   * to detect that nothing changed, so they rely on the protocol returning the same object.
   */
  readonly stateAfter: RunningNode<P>;
  /** The messages that the node sent during the move. */
  readonly sentMessages: readonly MessageOf<P>[];
  /** The response that the node gave its client during the move, if any. */
  readonly clientResponse: ResponseOf<P> | undefined;
  readonly worldAfter: World<P>;
  /** The name of the disabled rule, if there is one. */
  readonly broken: string | undefined;
  /** The options that override the protocol's defaults. */
  readonly options: ExampleOptions;
}

/** The state of a node that hasn't crashed. `durable` is on its disk, and `volatile` is in its memory. */
export interface RunningNode<P extends AnyProtocol> {
  readonly durable: DurableOf<P>;
  readonly volatile: VolatileOf<P>;
  readonly clock: number;
}

/** A sentence without its full stop. A plain string is neither routine nor recurring, so the lab always shows it. */
export type MoveNarration = string | NarrationSentence;

export interface NarrationSentence {
  readonly text: string;
  /**
   * The lab hides a routine sentence, unless the move was manual or scripted, or the node gained or lost leadership.
   */
  readonly isRoutine?: boolean;
  /** Groups events that tend to recur, such as votes or retries. The lab skips a topic that it has shown recently. */
  readonly topic?: string;
}

/** Marks a sentence as too ordinary for the lab to show by default. */
export const markRoutine = (text: string): NarrationSentence => ({ text, isRoutine: true });

/** Marks a sentence that the lab skips if it has recently shown one with the same topic. */
export const markRecurring = (text: string, topic: string = text): NarrationSentence => ({ text, topic });

export const describeIgnoredMessage = (
  { name, messageNoun }: Pick<NodeMove, 'name' | 'messageNoun'>,
  reason: string,
): NarrationSentence => markRoutine(`${name} ignores ${messageNoun}, because ${reason}`);

/** Describes a reply that the node ignores because it's late or a duplicate. */
export const describeLateReply = (step: Pick<NodeMove, 'name' | 'messageNoun'>): NarrationSentence =>
  describeIgnoredMessage(step, 'it’s no longer needed');
