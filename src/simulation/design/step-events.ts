/**
 * What one step of a design run draws on the timeline. A model has to state this, because two boards don't tell a crash
 * from a shutdown, or show what came and went between them. Nodes are numbered as on the model's board.
 */
import type { BoardMessage, BoardState } from '#simulation/simulator/board.ts';

/**
 * An `action` is something a node does, and a `trouble` is a fault that leaves its lane running. A `fact` is what it holds
 * now, a `harm` is a fact that shows what went wrong, and a `crown` puts it in charge. It's down from any `stop`, planned
 * or not, until its `recovery`.
 */
export type MarkKind = 'action' | 'trouble' | 'fact' | 'harm' | 'crown' | 'stop' | 'pause' | 'recovery';

/** An event happens on all its `nodes` at once, and draws nothing if there are none. */
export type StepEvent =
  | { readonly kind: MarkKind; readonly nodes: readonly number[]; readonly label: string }
  | {
      readonly kind: 'message' | 'lostMessage';
      readonly from: number;
      readonly nodes: readonly number[];
      readonly label: string;
    }
  /** For a message that stays in flight between steps. */
  | { readonly kind: 'sending' | 'arrival' | 'loss'; readonly message: BoardMessage }
  /** From here on, exactly these links are cut. By default, they are those of the step's board. */
  | { readonly kind: 'network'; readonly cuts?: BoardState['cuts']; readonly label?: string }
  /** For something that has no lane, such as a zone or an operator. */
  | { readonly kind: 'note' | 'alert'; readonly label: string };

export interface Transition<State, Move> {
  readonly before: State;
  readonly move: Move;
  readonly after: State;
}

type Nodes = number | readonly number[];

export const mark = (kind: MarkKind, nodes: Nodes, label: string): StepEvent => ({
  kind,
  nodes: [nodes].flat(),
  label,
});

export const message = (from: number, to: Nodes, label: string): StepEvent => ({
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

export const NETWORK_CHANGE: StepEvent = { kind: 'network' };

export const partition = (side: string): StepEvent => ({
  kind: 'network',
  label: `a network partition cuts off ${side}`,
});

export const ACKNOWLEDGED = 'acknowledged';

export const failureLabels = { crash: 'crashes', powerLoss: 'loses power', lostDisk: 'loses its disk' } as const;

export const when = (condition: boolean, ...events: readonly StepEvent[]): readonly StepEvent[] =>
  condition ? events : [];

export const findIndices = <Item>(
  items: readonly Item[],
  test: (item: Item, index: number) => boolean,
): readonly number[] => items.flatMap((item, index) => (test(item, index) ? index : []));

export const briefOutageEvents = (node: number, label: string = failureLabels.crash): readonly StepEvent[] => [
  mark('stop', node, label),
  mark('recovery', node, 'restarts'),
];

/** The `source` sends a write to the `replicas`, which then hold it as `held` says, and acknowledge it. */
export const replicationEvents = (
  source: number,
  replicas: readonly number[],
  write: string,
  held: string,
): readonly StepEvent[] => [
  message(source, replicas, write),
  mark('fact', replicas, held),
  ...replicas.map((replica) => message(replica, source, 'ack')),
];
