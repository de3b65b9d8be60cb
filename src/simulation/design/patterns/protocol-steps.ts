/**
 * Turns a protocol of the course into a design system. A pattern offers only those of the simulator's moves that mean
 * something at work, says which of them are faults, and may join several into one step.
 */
import { assert } from '#base/assert.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import { createWorldKeyFunction } from '#simulation/simulator/world-keys.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import { moveSentence } from '#simulation/simulator/sentence.ts';
import { buildBoardState, type BoardMessage, type BoardState } from '#simulation/simulator/board.ts';
import type { FaultBudget, Packet, RunConfig, World } from '#simulation/simulator/world.ts';
import type { FaultKind } from '#simulation/design/faults.ts';
import type { DesignSystem } from '#simulation/design/model.ts';
import { mark, when, type StepEvent } from '#simulation/design/step-events.ts';
import { translateBoardTerms, toCourseTerms } from './course-terms.ts';

/** `notes` is what the pattern has to remember beside the world. */
export interface PatternState<P extends AnyProtocol, Notes> {
  readonly world: World<P>;
  readonly notes: Notes;
}

export interface PatternStep<P extends AnyProtocol, Notes> {
  /** It is also the move, so no two steps of one state may have the same. */
  readonly sentence: string;
  readonly fault?: FaultKind;
  readonly isRepair?: boolean;
  /** The timeline draws this arrival, the `cause`, the pattern's `changes`, new messages and the `sequel`. */
  readonly delivers?: Packet<P>;
  readonly cause?: readonly StepEvent[];
  readonly sequel?: readonly StepEvent[];
  readonly next: () => PatternState<P, Notes>;
}

interface Pattern<P extends AnyProtocol, Notes> {
  readonly config: RunConfig<P>;
  readonly notes: Notes;
  /** `false` stands for a step that is not possible now. */
  readonly steps: (state: PatternState<P, Notes>) => readonly (PatternStep<P, Notes> | false)[];
  readonly hasSucceeded: (state: PatternState<P, Notes>) => boolean;
  /** What the timeline says about the nodes whose data a step has changed. */
  readonly changes: (before: World<P>, after: World<P>) => readonly StepEvent[];
  readonly redraw?: (board: BoardState, notes: Notes) => BoardState;
}

/** The search of a design counts the faults itself. */
export const unlimitedFaultBudget: FaultBudget = {
  crashes: Infinity,
  drops: Infinity,
  duplicates: Infinity,
  pauses: Infinity,
  cuts: Infinity,
  ticks: Infinity,
  fires: Infinity,
};

export function createPatternSystem<P extends AnyProtocol, Notes>({
  config,
  notes,
  steps,
  hasSucceeded,
  changes,
  redraw = (board) => board,
}: Pattern<P, Notes>): DesignSystem<PatternState<P, Notes>, string> {
  type State = PatternState<P, Notes>;
  const keyOf = createWorldKeyFunction(config);
  const known = new WeakMap<State, readonly PatternStep<P, Notes>[]>();
  const stepsOf = (state: State): readonly PatternStep<P, Notes>[] => {
    const possible = known.get(state) ?? steps(state).filter((step) => step !== false);
    known.set(state, possible);
    return possible;
  };
  const stepOf = (move: string, state: State): PatternStep<P, Notes> => {
    const step = stepsOf(state).find(({ sentence }) => sentence === move);
    assert(step !== undefined, `“${move}” is possible`);
    return step;
  };
  return {
    init: () => ({ world: initialWorld(config), notes }),
    moves: (state) => stepsOf(state).map(({ sentence }) => sentence),
    apply: (state, move) => stepOf(move, state).next(),
    key: (state) => JSON.stringify(state.notes) + keyOf(state.world),
    faultOf: (move, state) => stepOf(move, state).fault ?? null,
    isRepair: (move, state) => stepOf(move, state).isRepair ?? false,
    hasSucceeded,
    sentence: toCourseTerms,
    board: (state) =>
      translateBoardTerms(withoutEmptyValues(redraw(buildBoardState(config, state.world, false), state.notes))),
    events: ({ before, move, after }) => {
      const { delivers, cause = [], sequel = [] } = stepOf(move, before);
      const gone = messagesOnlyIn(config, before.world, after.world);
      const losses = gone
        .filter(({ key }) => key !== delivers?.key)
        .map((message): StepEvent => ({ kind: 'loss', message }));
      return [
        ...gone.filter(({ key }) => key === delivers?.key).map((message): StepEvent => ({ kind: 'arrival', message })),
        ...cause,
        ...when(sequel.length === 0, ...losses),
        ...changes(before.world, after.world),
        ...messagesOnlyIn(config, after.world, before.world).map((message): StepEvent => ({
          kind: 'sending',
          message,
        })),
        ...sequel,
        ...when(sequel.length > 0, ...losses),
      ];
    },
  };
}

/** A protocol lists all that it could hold, such as an outbox that this configuration doesn't have. */
const withoutEmptyValues = (board: BoardState): BoardState => ({
  ...board,
  nodes: board.nodes.map(({ summary: { facts = [], row, ...summary }, ...node }) => ({
    ...node,
    summary: {
      ...summary,
      facts: facts.filter(({ value }) => value !== '0'),
      ...(row && row.cells.length > 0 && { row }),
    },
  })),
});

const messagesOnlyIn = <P extends AnyProtocol>(
  config: RunConfig<P>,
  one: World<P>,
  other: World<P>,
): readonly BoardMessage[] =>
  buildBoardState(config, one, false).messages.filter(({ key }) => other.network.every((packet) => packet.key !== key));

/** One move of the simulator as a step, in the protocol's own words. Dropping a packet is a fault. `action` is drawn on its node. */
export function toPatternStep<P extends AnyProtocol, Notes>(
  config: RunConfig<P>,
  { world, notes }: PatternState<P, Notes>,
  move: Move<P>,
  action?: string,
): PatternStep<P, Notes> {
  return {
    sentence: moveSentence(config, world, move),
    ...(move.kind === 'drop' && { fault: 'lostMessage' }),
    ...(move.kind === 'deliver' && { delivers: move.packet }),
    ...(action !== undefined && 'node' in move && { cause: [mark('action', move.node, action)] }),
    next: () => ({ world: applyMove(config, world, move), notes }),
  };
}

/** Makes the moves one after the other. A function chooses its move from the world as it is by then. */
export const applyMoveSequence = <P extends AnyProtocol>(
  config: RunConfig<P>,
  start: World<P>,
  moves: readonly (Move<P> | ((world: World<P>) => Move<P>))[],
): World<P> =>
  moves.reduce((world, move) => applyMove(config, world, typeof move === 'function' ? move(world) : move), start);

/** For `afterMoves`: delivers the packet that is on its way to a node. */
export const deliverPacketTo =
  (to: NodeId) =>
  <P extends AnyProtocol>({ network }: World<P>): Move<P> => {
    const packet = network.find((one) => one.to === to);
    assert(packet !== undefined, `a packet is on its way to node ${to}`);
    return { kind: 'deliver', packet };
  };

/** Changes a node's disk from outside, for what the protocol itself leaves out, such as a key that expires. */
export const withDurableState = <P extends AnyProtocol>(
  world: World<P>,
  node: NodeId,
  changes: Partial<World<P>['nodes'][number]['durable']>,
): World<P> => ({
  ...world,
  nodes: world.nodes.map((one, index) =>
    index === node ? { ...one, durable: Object.assign({}, one.durable, changes) } : one,
  ),
});

export const hasTimer = <P extends AnyProtocol>({ nodes }: World<P>, node: NodeId, name: string): boolean =>
  nodes[node]?.timers.some(({ timer }) => timer === name) ?? false;
