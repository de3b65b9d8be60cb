/**
 * Replicas that update their own copy and send the whole copy to the others, which merge it into theirs. Every
 * state-based CRDT here runs on this protocol. The model leaves out deltas, and replicas that join or leave.
 */
import { formatCount } from '#base/plural.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { respond, send, setTimer } from '#simulation/simulator/effects.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { CellRow } from '#simulation/simulator/node-summary.ts';
import type { NodeId, Protocol } from '#simulation/simulator/protocol.ts';
import type { World } from '#simulation/simulator/world.ts';
import { otherNodes } from './node-lists.ts';

/**
 * The states form a join semilattice: `merge` is the least upper bound, and `update` only moves upward (Shapiro et al.
 * 2011).
 */
export interface StateBasedCrdt<State, Update> {
  readonly name: string;
  readonly empty: (size: number) => State;
  readonly update: (state: State, update: Update, self: NodeId) => State;
  readonly merge: (one: State, other: State) => State;
  /** What a client reads: a number, a text, or the sorted elements of a set. */
  readonly value: (state: State) => Value;
  readonly updateText: (update: Update) => string;
  /** Tells a client to make the update, such as "Add milk". */
  readonly updateSentence: (update: Update) => string;
  /** What a message with this state says, in at most 12 characters, if that is more telling than the value. */
  readonly messageText?: (state: State) => string;
  /** Says in at most 12 characters what is special about a state whose value does not show it. */
  readonly remark?: (state: State) => string | undefined;
  /** What the state consists of. */
  readonly parts: (state: State) => Omit<CellRow, 'isOnDisk'>;
}

type Value = number | string | readonly string[];

export interface CrdtDurable<State> {
  readonly state: State;
  /**
   * How many updates of each node this state includes. The protocol never reads this; it is there for checks and
   * diagrams.
   */
  readonly seen: readonly number[];
}
type CrdtMessage<State> = { readonly kind: 'state' } & CrdtDurable<State>;
export type CrdtProtocol<State, Update> = Protocol<CrdtDurable<State>, null, CrdtMessage<State>, 'sync', Update, null>;

const syncTimer = setTimer('sync', 10, 15);

export function crdtProtocol<State, Update>(crdt: StateBasedCrdt<State, Update>): CrdtProtocol<State, Update> {
  return {
    name: crdt.name,
    newDisk: (_, size) => ({ state: crdt.empty(size), seen: Array.from({ length: size }, () => 0) }),
    boot: () => ({ volatile: null, effects: [syncTimer] }),
    step: ({ state, seen }, _, event, { self, size }) => {
      if (event.kind === 'timer') {
        const copies = otherNodes(self, size).map((to) => send(to, { kind: 'state', state, seen }));
        return { durable: { state, seen }, volatile: null, effects: [...copies, syncTimer] };
      }
      if (event.kind === 'message') {
        const { message } = event;
        const all = seen.map((count, node) => Math.max(count, message.seen[node] ?? 0));
        return { durable: { state: crdt.merge(state, message.state), seen: all }, volatile: null, effects: [] };
      }
      const after = { state: crdt.update(state, event.request, self), seen: seen.with(self, (seen[self] ?? 0) + 1) };
      return { durable: after, volatile: null, effects: [respond(event.operation, null)] };
    },
    labels: {
      message: ({ state }) => crdt.messageText?.(state) ?? `state: ${valueText(crdt.value(state))}`,
      describeMessage: ({ state, seen }) => {
        const value = crdt.value(state);
        const text = valueText(value);
        const updates = seen.reduce((sum, count) => sum + count, 0);
        // Different states can have the same value, but then they include different numbers of updates.
        const after = `after ${formatCount(updates, 'update')}`;
        if (typeof value === 'number') {
          return { brief: text.length > 6 ? text : `count ${text}`, noun: `count of ${text} ${after}` };
        }
        if (typeof value === 'string') {
          return { brief: formatCount(value.split(' ').length, 'word'), noun: `text “${value}” ${after}` };
        }
        if (value.length === 0) return { brief: crdt.remark?.(state) ?? 'empty set', noun: `empty set ${after}` };
        return { brief: text.length > 12 ? formatCount(value.length, 'element') : text, noun: `set ${text} ${after}` };
      },
      messageOnBoard: ({ state, seen }) => partsText(crdt.parts(state), seen),
      timer: () => 'sync timer',
      firings: ['send', 'sends'],
      timerSentence: (_, node) => `${node} sends its state`,
      request: crdt.updateText,
      requestSentence: (update, node) => `${crdt.updateSentence(update)} on ${node}`,
      response: () => 'done',
      role: ({ state }) => valueText(crdt.value(state)),
      summary: ({ state, seen }) => {
        const value = crdt.value(state);
        return {
          facts: [
            // The elements of a set and the words of a text are already in the row.
            ...(typeof value === 'number'
              ? [{ name: 'value', column: 'value' as const, value: `${value}`, isOnDisk: true }]
              : []),
            {
              name: `updates by ${seen.map((_count, node) => nodeLetter(node)).join('+')}`,
              value: seen.join('+'),
              isOnDisk: true,
            },
          ],
          row: { ...crdt.parts(state), isOnDisk: true },
        };
      },
    },
  };
}

/** So many characters fit on a message. */
const LONGEST_ON_BOARD = 28;

/** A merge works on the parts of a state, so two states with the same value can have different effects. The numbers at the end say how many updates of each node it includes. */
function partsText({ cells }: Pick<CellRow, 'cells'>, seen: readonly number[]): string | undefined {
  const text = cells
    .map(({ text, tag, mark }) => `${tag === undefined ? '' : `${tag}·`}${text}${mark === 'removed' ? ' gone' : ''}`)
    .join(', ');
  return text === '' || text.length > LONGEST_ON_BOARD ? undefined : `${text} (${seen.join('+')})`;
}

const valueText = (value: Value): string => (typeof value === 'object' ? `{${value.join(', ')}}` : `${value}`);

/** What a client of each replica would read now. */
export const formatReplicaValues = <State, Update>(
  { value }: StateBasedCrdt<State, Update>,
  { nodes }: World<CrdtProtocol<State, Update>>,
): readonly string[] => nodes.map(({ durable }) => valueText(value(durable.state)));

/**
 * Shapiro et al. 2011, definition 2.2: replicas that have seen the same updates agree at once, without having to
 * resolve conflicts.
 */
export const strongConvergence = <State, Update>(
  crdt: StateBasedCrdt<State, Update>,
): Invariant<World<CrdtProtocol<State, Update>>> => ({
  name: 'Replicas that saw the same updates agree',
  violation: (world) => {
    const values = formatReplicaValues(crdt, world);
    const seen = world.nodes.map(({ durable }) => durable.seen.join());
    const other = values.findIndex((value, node) =>
      seen.some((same, earlier) => earlier < node && same === seen[node] && values[earlier] !== value),
    );
    return other < 0
      ? null
      : `node ${nodeLetter(other)} reads ${values[other]}, and another that saw the same does not`;
  },
});

/** Whether all clients have their answers, and all replicas have seen every update and agree. */
export const hasConverged = <State, Update>(
  crdt: StateBasedCrdt<State, Update>,
  requests: readonly (readonly Update[])[],
  world: World<CrdtProtocol<State, Update>>,
): boolean =>
  requests.every((asks, node) => world.requestsMade[node] === asks.length) &&
  new Set(formatReplicaValues(crdt, world)).size === 1 &&
  new Set(world.nodes.map(({ durable }) => durable.seen.join())).size === 1;
