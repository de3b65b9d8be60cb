/**
 * The events that one step of a design run draws on the timeline. Models have to list them explicitly, because
 * comparing two boards can't distinguish a crash from a shutdown, or reveal anything that started and ended between
 * them. Nodes are numbered as on the model's board.
 */
import type { BoardMessage, BoardState } from '#simulation/simulator/board.ts';

/**
 * The kinds of mark on a node's lane:
 * - `action`: something the node does.
 * - `trouble`: a fault that leaves the node running.
 * - `fact`: the data that the node now holds.
 * - `harm`: a fact that shows what went wrong.
 * - `crown`: the node takes charge, for example as leader.
 * - `stop`: the node is down, whether planned or not, until its `recovery`.
 */
export type MarkKind = 'action' | 'trouble' | 'fact' | 'harm' | 'crown' | 'stop' | 'pause' | 'recovery';

/**
 * An event with `nodes` happens on all of them at once, and draws nothing if the list is empty. For a message, they're
 * the receivers.
 */
export type StepEvent =
  | { readonly kind: MarkKind; readonly nodes: readonly number[]; readonly label: string }
  | {
      readonly kind: 'message' | 'lostMessage';
      readonly from: number;
      readonly nodes: readonly number[];
      readonly label: string;
    }
  /** The events of a message that stays in flight between steps. */
  | { readonly kind: 'sending' | 'arrival' | 'loss'; readonly message: BoardMessage }
  /** From this point on, exactly the links in `cuts` are cut. The default is the cut links on the step's board. */
  | { readonly kind: 'network'; readonly cuts?: BoardState['cuts']; readonly label?: string }
  /** An event about something that has no lane, such as a zone or an operator. */
  | { readonly kind: 'note' | 'alert'; readonly label: string };

export interface Transition<State, Move> {
  readonly before: State;
  readonly move: Move;
  readonly after: State;
}

type NodeOrNodes = number | readonly number[];

export const mark = (kind: MarkKind, nodes: NodeOrNodes, label: string): StepEvent => ({
  kind,
  nodes: [nodes].flat(),
  label,
});

export const message = (from: number, to: NodeOrNodes, label: string): StepEvent => ({
  kind: 'message',
  from,
  nodes: [to].flat(),
  label,
});

export const lostMessage = (from: number, to: number, label: string): StepEvent => ({
  kind: 'lostMessage',
  from,
  nodes: [to],
  label,
});

export const note = (label: string): StepEvent => ({ kind: 'note', label });

export const alert = (label: string): StepEvent => ({ kind: 'alert', label });

/** Updates the timeline's cut links to match the step's board. */
export const NETWORK_CHANGE: StepEvent = { kind: 'network' };

export const partition = (isolatedSide: string): StepEvent => ({
  kind: 'network',
  label: `a network partition cuts off ${isolatedSide}`,
});

export const ACKNOWLEDGED = 'acknowledged';

export const failureLabels = { crash: 'crashes', powerLoss: 'loses power', lostDisk: 'loses its disk' } as const;

/** Returns the events if `condition` holds, and otherwise none. */
export const when = (condition: boolean, ...events: readonly StepEvent[]): readonly StepEvent[] =>
  condition ? events : [];

export const findIndices = <Item>(
  items: readonly Item[],
  predicate: (item: Item, index: number) => boolean,
): readonly number[] => items.flatMap((item, index) => (predicate(item, index) ? index : []));

/** A node goes down and restarts within one step. */
export const briefOutageEvents = (node: number, label: string = failureLabels.crash): readonly StepEvent[] => [
  mark('stop', node, label),
  mark('recovery', node, 'restarts'),
];

/** `source` sends a write to `replicas`, which store it and acknowledge it. */
export const replicationEvents = (
  source: number,
  replicas: readonly number[],
  writeLabel: string,
  storedLabel: string,
): readonly StepEvent[] => [
  message(source, replicas, writeLabel),
  mark('fact', replicas, storedLabel),
  ...replicas.map((replica) => message(replica, source, 'ack')),
];
