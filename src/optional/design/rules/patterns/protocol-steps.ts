/**
 * Turns one of the course's protocols into a design system. A pattern (the lock, retry or outbox model) only offers the
 * simulator moves that matter in practice, says which of them are faults, and may combine several moves into one step.
 */
import { assert } from '#base/assert.ts';
import { applyMove, initialWorld } from '#simulation/simulator/apply.ts';
import { createWorldKeyFunction } from '#simulation/simulator/world-keys.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import { moveSentence } from '#simulation/simulator/sentence.ts';
import { buildBoardState, type BoardMessage, type BoardState } from '#simulation/simulator/board.ts';
import type { FaultBudget, Packet, RunConfig, World } from '#simulation/simulator/world.ts';
import type { FaultKind } from '#optional/design/rules/faults.ts';
import type { DesignSystem } from '#optional/design/rules/model.ts';
import { mark, when, type StepEvent } from '#optional/design/rules/step-events.ts';
import { translateBoardTerms, toCourseTerms } from './course-terms.ts';

/** `notes` holds any state that the pattern needs in addition to the world. */
export interface PatternState<P extends AnyProtocol, Notes> {
  readonly world: World<P>;
  readonly notes: Notes;
}

export interface PatternStep<P extends AnyProtocol, Notes> {
  /** The sentence also identifies the move, so it must be unique among a state's steps. */
  readonly sentence: string;
  readonly fault?: FaultKind;
  /** Whether the step ends a fault or needs a person (see `DesignSystem.isRepair`). */
  readonly isRepair?: boolean;
  /**
   * The packet that this step delivers. The timeline draws its arrival first, then `cause`, the pattern's `changes`,
   * any new messages, and finally `sequel`.
   */
  readonly delivers?: Packet<P>;
  /** The timeline events that come before the step's effects. */
  readonly cause?: readonly StepEvent[];
  /** The timeline events that come after the step's effects. */
  readonly sequel?: readonly StepEvent[];
  /** Computes the state after the step. */
  readonly next: () => PatternState<P, Notes>;
}

interface Pattern<P extends AnyProtocol, Notes> {
  readonly config: RunConfig<P>;
  /** The initial notes. */
  readonly notes: Notes;
  /** Lists a state's steps. An entry is `false` if that step isn't possible now. */
  readonly steps: (state: PatternState<P, Notes>) => readonly (PatternStep<P, Notes> | false)[];
  readonly hasSucceeded: (state: PatternState<P, Notes>) => boolean;
  /** Returns the timeline events for the nodes whose data a step has changed. */
  readonly changes: (before: World<P>, after: World<P>) => readonly StepEvent[];
  /** Adjusts the protocol's board before it's shown. */
  readonly redraw?: (board: BoardState, notes: Notes) => BoardState;
}

/** The design search counts faults itself, so the simulator doesn't need to limit them. */
export const unlimitedFaultBudget: FaultBudget = {
  crashes: Infinity,
  drops: Infinity,
  duplicates: Infinity,
  pauses: Infinity,
  cuts: Infinity,
  ticks: Infinity,
  fires: Infinity,
};

/** Creates a system whose moves are the sentences of the pattern's steps. */
export function createPatternSystem<P extends AnyProtocol, Notes>({
  config,
  notes,
  steps,
  hasSucceeded,
  changes,
  redraw = (board) => board,
}: Pattern<P, Notes>): DesignSystem<PatternState<P, Notes>, string> {
  type State = PatternState<P, Notes>;
  const getWorldKey = createWorldKeyFunction(config);
  const stepCache = new WeakMap<State, readonly PatternStep<P, Notes>[]>();
  const getSteps = (state: State): readonly PatternStep<P, Notes>[] => {
    const possibleSteps = stepCache.get(state) ?? steps(state).filter((step) => step !== false);
    stepCache.set(state, possibleSteps);
    return possibleSteps;
  };
  const getStep = (move: string, state: State): PatternStep<P, Notes> => {
    const step = getSteps(state).find(({ sentence }) => sentence === move);
    assert(step !== undefined, `“${move}” is possible`);
    return step;
  };
  return {
    init: () => ({ world: initialWorld(config), notes }),
    moves: (state) => getSteps(state).map(({ sentence }) => sentence),
    apply: (state, move) => getStep(move, state).next(),
    key: (state) => JSON.stringify(state.notes) + getWorldKey(state.world),
    faultOf: (move, state) => getStep(move, state).fault ?? null,
    isRepair: (move, state) => getStep(move, state).isRepair ?? false,
    hasSucceeded,
    sentence: toCourseTerms,
    board: (state) =>
      translateBoardTerms(withoutEmptyValues(redraw(buildBoardState(config, state.world, false), state.notes))),
    events: ({ before, move, after }) => {
      const { delivers, cause = [], sequel = [] } = getStep(move, before);
      const removedMessages = subtractMessages(config, before.world, after.world);
      // Any message that has left the network without being delivered was lost.
      const losses = removedMessages
        .filter(({ key }) => key !== delivers?.key)
        .map((message): StepEvent => ({ kind: 'loss', message }));
      return [
        ...removedMessages
          .filter(({ key }) => key === delivers?.key)
          .map((message): StepEvent => ({ kind: 'arrival', message })),
        ...cause,
        // Lost messages are drawn straight after the cause, or last if the step has a sequel, such as a crash.
        ...when(sequel.length === 0, ...losses),
        ...changes(before.world, after.world),
        ...subtractMessages(config, after.world, before.world).map((message): StepEvent => ({
          kind: 'sending',
          message,
        })),
        ...sequel,
        ...when(sequel.length > 0, ...losses),
      ];
    },
  };
}

/**
 * Hides zero counts and empty rows. A protocol lists everything it could hold, such as an outbox that this
 * configuration doesn't have.
 */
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

/** Returns the messages that are in flight in `world` but not in `otherWorld`. */
const subtractMessages = <P extends AnyProtocol>(
  config: RunConfig<P>,
  world: World<P>,
  otherWorld: World<P>,
): readonly BoardMessage[] =>
  buildBoardState(config, world, false).messages.filter(({ key }) =>
    otherWorld.network.every((packet) => packet.key !== key),
  );

/**
 * Wraps one simulator move as a step, using the protocol's own sentence. Dropping a packet counts as a fault. `action`
 * is a label to draw on the move's node.
 */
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

/** Applies the moves in order. An entry can be a function, which picks its move from the world at that point. */
export const applyMoveSequence = <P extends AnyProtocol>(
  config: RunConfig<P>,
  start: World<P>,
  moves: readonly (Move<P> | ((world: World<P>) => Move<P>))[],
): World<P> =>
  moves.reduce((world, move) => applyMove(config, world, typeof move === 'function' ? move(world) : move), start);

/** Creates an entry for `applyMoveSequence` that delivers the packet in flight to a node. */
export const deliverPacketTo =
  (to: NodeId) =>
  <P extends AnyProtocol>({ network }: World<P>): Move<P> => {
    const packet = network.find((candidate) => candidate.to === to);
    assert(packet !== undefined, `a packet is on its way to node ${to}`);
    return { kind: 'deliver', packet };
  };

/**
 * Changes a node's durable state from outside the protocol, for things that it doesn't model, such as an expiring key.
 */
export const withDurableState = <P extends AnyProtocol>(
  world: World<P>,
  node: NodeId,
  changes: Partial<World<P>['nodes'][number]['durable']>,
): World<P> => ({
  ...world,
  nodes: world.nodes.map((nodeState, index) =>
    index === node ? { ...nodeState, durable: Object.assign({}, nodeState.durable, changes) } : nodeState,
  ),
});

export const hasTimer = <P extends AnyProtocol>({ nodes }: World<P>, node: NodeId, name: string): boolean =>
  nodes[node]?.timers.some(({ timer }) => timer === name) ?? false;
