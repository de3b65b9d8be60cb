/**
 * Replicas that update their local state and send all of it to their peers, which merge it into their own. Every
 * state-based CRDT in the catalog runs on this protocol. The model leaves out deltas, and replicas joining or leaving.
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
 * A conflict-free replicated data type (CRDT). Its states form a join semilattice: `merge` is the least upper bound,
 * and `update` only moves upward (Shapiro et al. 2011).
 */
export interface StateBasedCrdt<State, Update> {
  readonly name: string;
  /** Returns the initial state for a cluster of `size` replicas. */
  readonly empty: (size: number) => State;
  readonly update: (state: State, update: Update, self: NodeId) => State;
  readonly merge: (a: State, b: State) => State;
  /** Returns the value that a client reads: a number, a string or a set's sorted elements. */
  readonly value: (state: State) => CrdtValue;
  /** The update's label on the diagram, such as "add milk". */
  readonly updateText: (update: Update) => string;
  /** Phrases the update as an instruction, such as "Add milk". */
  readonly updateSentence: (update: Update) => string;
  /**
   * The diagram's label for a message that carries this state, in at most 12 characters. By default, the label shows
   * the value.
   */
  readonly messageText?: (state: State) => string;
  /** Replaces the label "empty set" with something that the value hides, such as "milk gone". At most 12 characters. */
  readonly emptySetLabel?: (state: State) => string | undefined;
  /** Returns the state's internal components, such as per-replica counts or tagged elements, as a row of cells. */
  readonly toCellRow: (state: State) => Omit<CellRow, 'isOnDisk'>;
}

type CrdtValue = number | string | readonly string[];

export interface CrdtDurable<State> {
  readonly state: State;
  /**
   * How many of each node's updates this state includes. It's only for checks and diagrams, and never affects the
   * protocol's behaviour.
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
        const broadcast = otherNodes(self, size).map((to) => send(to, { kind: 'state', state, seen }));
        return { durable: { state, seen }, volatile: null, effects: [...broadcast, syncTimer] };
      }
      if (event.kind === 'message') {
        const { message } = event;
        const mergedSeen = seen.map((count, node) => Math.max(count, message.seen[node] ?? 0));
        return { durable: { state: crdt.merge(state, message.state), seen: mergedSeen }, volatile: null, effects: [] };
      }
      const nextDurable = {
        state: crdt.update(state, event.request, self),
        seen: seen.with(self, (seen[self] ?? 0) + 1),
      };
      return { durable: nextDurable, volatile: null, effects: [respond(event.operation, null)] };
    },
    labels: {
      message: ({ state }) => crdt.messageText?.(state) ?? `state: ${formatValue(crdt.value(state))}`,
      describeMessage: ({ state, seen }) => {
        const value = crdt.value(state);
        const text = formatValue(value);
        const updateCount = seen.reduce((sum, count) => sum + count, 0);
        // Different states can have the same value, so the number of updates tells them apart.
        const updatesSuffix = `after ${formatCount(updateCount, 'update')}`;
        // Each branch aims to keep `brief` within 12 characters.
        if (typeof value === 'number') {
          return { brief: text.length > 6 ? text : `count ${text}`, noun: `count of ${text} ${updatesSuffix}` };
        }
        if (typeof value === 'string') {
          return { brief: formatCount(value.split(' ').length, 'word'), noun: `text “${value}” ${updatesSuffix}` };
        }
        if (value.length === 0) {
          return { brief: crdt.emptySetLabel?.(state) ?? 'empty set', noun: `empty set ${updatesSuffix}` };
        }
        return {
          brief: text.length > 12 ? formatCount(value.length, 'element') : text,
          noun: `set ${text} ${updatesSuffix}`,
        };
      },
      messageOnBoard: ({ state, seen }) => formatStateCells(crdt.toCellRow(state), seen),
      timer: () => 'sync timer',
      firings: ['send', 'sends'],
      timerSentence: (_, node) => `${node} sends its state`,
      request: crdt.updateText,
      requestSentence: (update, node) => `${crdt.updateSentence(update)} on ${node}`,
      response: () => 'done',
      role: ({ state }) => formatValue(crdt.value(state)),
      summary: ({ state, seen }) => {
        const value = crdt.value(state);
        return {
          facts: [
            // A set's elements and a text's words already appear in the row, so only a counter needs this fact.
            ...(typeof value === 'number'
              ? [{ name: 'value', column: 'value' as const, value: `${value}`, isOnDisk: true }]
              : []),
            {
              name: `updates by ${seen.map((_count, node) => nodeLetter(node)).join('+')}`,
              value: seen.join('+'),
              isOnDisk: true,
            },
          ],
          row: { ...crdt.toCellRow(state), isOnDisk: true },
        };
      },
    },
  };
}

/** The most characters of state that fit in a message's label on the board. */
const MAX_BOARD_LABEL_LENGTH = 28;

/**
 * Labels a message with the state's components, because those are what gets merged: two states with the same value can
 * have different effects. In a label such as "A·2, B·1 (2+1)", the numbers in brackets count the updates included from
 * each node. Returns `undefined` if the state is empty or too long.
 */
function formatStateCells({ cells }: Pick<CellRow, 'cells'>, seen: readonly number[]): string | undefined {
  const label = cells
    .map(({ text, tag, mark }) => `${tag === undefined ? '' : `${tag}·`}${text}${mark === 'removed' ? ' gone' : ''}`)
    .join(', ');
  return label === '' || label.length > MAX_BOARD_LABEL_LENGTH ? undefined : `${label} (${seen.join('+')})`;
}

const formatValue = (value: CrdtValue): string => (typeof value === 'object' ? `{${value.join(', ')}}` : `${value}`);

/** Formats the value that a client would read from each replica right now. */
export const formatReplicaValues = <State, Update>(
  { value }: StateBasedCrdt<State, Update>,
  { nodes }: World<CrdtProtocol<State, Update>>,
): readonly string[] => nodes.map(({ durable }) => formatValue(value(durable.state)));

/**
 * Shapiro et al. 2011, definition 2.2: replicas that have seen the same updates agree immediately, without having to
 * resolve conflicts.
 */
export const strongConvergence = <State, Update>(
  crdt: StateBasedCrdt<State, Update>,
): Invariant<World<CrdtProtocol<State, Update>>> => ({
  name: 'Replicas that saw the same updates agree',
  violation: (world) => {
    const values = formatReplicaValues(crdt, world);
    const seenKeys = world.nodes.map(({ durable }) => durable.seen.join());
    const divergentNode = values.findIndex((value, node) =>
      seenKeys.some(
        (seenKey, previousNode) => previousNode < node && seenKey === seenKeys[node] && values[previousNode] !== value,
      ),
    );
    return divergentNode < 0
      ? null
      : `node ${nodeLetter(divergentNode)} reads ${values[divergentNode]}, and another that saw the same does not`;
  },
});

/** Whether the clients have made all their requests, and the replicas have all seen every update and agree. */
export const hasConverged = <State, Update>(
  crdt: StateBasedCrdt<State, Update>,
  requests: readonly (readonly Update[])[],
  world: World<CrdtProtocol<State, Update>>,
): boolean =>
  requests.every((nodeRequests, node) => world.requestsMade[node] === nodeRequests.length) &&
  new Set(formatReplicaValues(crdt, world)).size === 1 &&
  new Set(world.nodes.map(({ durable }) => durable.seen.join())).size === 1;
