/**
 * The words of a protocol say what a node has decided in one move, and why. They come from the state of the node
 * and from what it sent, so they stay true when a rule is switched off.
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
  readonly message: (step: NodeMove<P>, message: MessageOf<P>) => MoveNarration;
  /** These two return `null` if the sentence of the move says all that there is to say. */
  readonly timer?: (step: NodeMove<P>, timer: TimerOf<P>) => MoveNarration | null;
  readonly request?: (step: NodeMove<P>, request: RequestOf<P>) => MoveNarration | null;
}

/** A move in which one node has handled a message, a timer or a request. All names are as within a sentence: "the shop". */
export interface NodeMove<P extends AnyProtocol = AnyProtocol> {
  readonly self: NodeId;
  readonly name: string;
  /** Whose message the node has handled. After a timer or a request, it is the node itself. */
  readonly from: NodeId;
  readonly sender: string;
  readonly names: readonly string[];
  /** The message, as in "A’s request for a vote in term 1". Empty after a timer or a request. */
  readonly messageNoun: string;
  /** The sentence of the move, as in "A proposes x". */
  readonly sentence: string;
  readonly was: RunningNode<P>;
  readonly is: RunningNode<P>;
  readonly sent: readonly MessageOf<P>[];
  /** What the node has answered its client in this step, if anything. */
  readonly response: ResponseOf<P> | undefined;
  readonly after: World<P>;
  /** The rule that is switched off, and the options that differ from the protocol’s defaults. */
  readonly broken: string | undefined;
  readonly options: ExampleOptions;
}

export interface RunningNode<P extends AnyProtocol> {
  readonly durable: DurableOf<P>;
  readonly volatile: VolatileOf<P>;
  readonly clock: number;
}

/** A sentence without its full stop. One that is given as plain text is news. */
export type MoveNarration = string | NarrationSentence;

export interface NarrationSentence {
  readonly text: string;
  /** The lab leaves it out, unless the reader has made the move. */
  readonly isRoutine?: boolean;
  /** Set for what tends to happen again and again, such as a vote or a retry. The lab does not tell it again right away. */
  readonly topic?: string;
}

export const markRoutine = (text: string): NarrationSentence => ({ text, isRoutine: true });

export const markRecurring = (text: string, topic: string = text): NarrationSentence => ({ text, topic });

export const describeIgnoredMessage = (
  { name, messageNoun }: Pick<NodeMove, 'name' | 'messageNoun'>,
  reason: string,
): NarrationSentence => markRoutine(`${name} ignores ${messageNoun}, because ${reason}`);

/** For an answer that comes too late, or for a second time. */
export const describeLateReply = (step: Pick<NodeMove, 'name' | 'messageNoun'>): NarrationSentence =>
  describeIgnoredMessage(step, 'it’s no longer needed');
