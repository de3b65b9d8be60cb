/** A database and a queue, on the protocol in which a shop tells a warehouse about an order. */
import { outbox, shopNode, queueNode, warehouseNode, type Outbox } from '#simulation/protocols/outbox/protocol.ts';
import type { Packet, RunConfig, World } from '#simulation/simulator/world.ts';
import type { CanReach, DesignModel, SettingValues } from '#simulation/design/model.ts';
import {
  applyMoveSequence,
  unlimitedFaultBudget,
  hasTimer,
  createPatternSystem,
  toPatternStep,
  withDurableState,
  type PatternState,
  type PatternStep,
} from '#simulation/design/patterns/protocol-steps.ts';
import { briefOutageEvents, mark, when, type StepEvent } from '#simulation/design/step-events.ts';
import { outboxSettings } from './settings.ts';

/** `isIdMissing`: the warehouse has packed, but has not saved the id of the event. */
type State = PatternState<Outbox, { readonly isIdMissing: boolean }>;
type OutboxMove = PatternStep<Outbox, State['notes']>;

const isStored = ({ world }: State): boolean => world.nodes[shopNode]?.durable.orders.length === 1;
const parcelsOf = ({ world }: State): number => world.nodes[warehouseNode]?.durable.packed.length ?? 0;
const isPacked = (state: State): boolean => parcelsOf(state) > 0;
const eventsOf = ({ world }: State): number => world.nodes[queueNode]?.durable.events.length ?? 0;

export const outboxModel: DesignModel = {
  id: 'outbox',
  settings: outboxSettings,
  faults: ['crash', 'pause', 'lostMessage'],
  questions: [
    {
      id: 'lostWrite',
      harm: 'lostWrite',
      severity: 'loss',
      title: 'An order is never processed',
      text: 'Can a committed order go unprocessed forever?',
      effect: 'leave a committed order unprocessed forever',
    },
    {
      id: 'doneTwice',
      harm: 'doneTwice',
      severity: 'loss',
      title: 'An order is processed twice',
      text: 'Can an order be processed twice?',
      effect: 'cause an order to be processed twice',
    },
    {
      id: 'neverStored',
      harm: 'lostWrite',
      severity: 'loss',
      title: 'An uncommitted order is processed',
      text: 'Can an order be processed but never committed?',
      effect: 'cause an order to be processed but never committed',
      implies: ['staleRead'],
    },
    {
      id: 'staleRead',
      harm: 'staleRead',
      severity: 'passing',
      title: 'The event arrives too early',
      text: 'Can the consumer look up the order before it’s committed?',
      effect: 'let the consumer look up an order that isn’t committed yet',
    },
  ],
  searches: (settings) => {
    const configs = { checking: configOf(settings, true), blind: configOf(settings, false) };
    const system = createPatternSystem({
      config: configs.checking,
      notes: { isIdMissing: false },
      steps: (state: State) =>
        stepsOf(
          settings['ids'] === 'never' || state.notes.isIdMissing ? configs.blind : configs.checking,
          settings,
          state,
        ),
      changes: changesOf,
      // The only role is the shop's raw request and response, which its list of orders already covers.
      redraw: (board) => ({ ...board, nodes: board.nodes.map((node) => ({ ...node, role: null })) }),
      hasSucceeded: (state) => isStored(state) && isPacked(state),
    });
    return {
      lostWrite: {
        system,
        isHarmed: (state: State, canReach: CanReach<State>) => isStored(state) && !canReach(isPacked),
        outcome: (state: State) =>
          eventsOf(state) === 0
            ? 'The order is committed, but its event never reached the queue, and nothing will resend it.'
            : 'The event was acknowledged, so the queue won’t redeliver it, and the order is never packed.',
      },
      doneTwice: {
        system,
        isHarmed: (state: State) => parcelsOf(state) > 1,
        outcome: (state: State) =>
          `The order is packed twice. The event was ${eventsOf(state) > 1 ? 'published' : 'delivered'} again, and the warehouse had no record of its ID.`,
      },
      neverStored: {
        system,
        isHarmed: (state: State, canReach: CanReach<State>) => isPacked(state) && !canReach(isStored),
        outcome: () =>
          'The warehouse has packed an order that was rolled back, because a published event can’t be taken back.',
      },
      staleRead: {
        system,
        isHarmed: (state: State) => isPacked(state) && !isStored(state),
        outcome: () =>
          'The event arrived before the commit, so if the warehouse queries the shop now, it won’t find the order.',
      },
    };
  },
};

/** The protocol breaks one rule at a time, so the shop and the warehouse each run a copy of their own. */
function configOf({ publish }: SettingValues, checksIds: boolean): RunConfig<Outbox> {
  const dualWrite = publish === 'afterCommit' ? 'publishesFromMemory' : 'publishesBeforeCommit';
  const producer = outbox(publish === 'outbox' ? undefined : dualWrite);
  const consumer = outbox(checksIds ? undefined : 'packsEveryCopy');
  return {
    protocol: {
      ...producer,
      step: (durable, volatile, event, context) =>
        (context.self === warehouseNode ? consumer : producer).step(durable, volatile, event, context),
    },
    size: 3,
    budget: unlimitedFaultBudget,
    requests: [['shoes'], [], []],
    comparesHistory: false,
  };
}

function changesOf(before: World<Outbox>, after: World<Outbox>): readonly StepEvent[] {
  const growth = (
    node: number,
    list: 'orders' | 'outbox' | 'events' | 'packed' | 'unpublished' | 'uncommitted',
  ): number => {
    const lengthIn = ({ nodes }: World<Outbox>): number =>
      ({ ...nodes[node]?.durable, ...nodes[node]?.volatile })[list]?.length ?? 0;
    return lengthIn(after) - lengthIn(before);
  };
  const isRepeat = Boolean(before.nodes[warehouseNode]?.durable.packed.length);
  return [
    ...when(growth(shopNode, 'orders') > 0, mark('fact', shopNode, 'order stored')),
    ...when(
      growth(shopNode, 'uncommitted') + growth(shopNode, 'orders') < 0,
      mark('harm', shopNode, 'order rolled back'),
    ),
    ...when(growth(shopNode, 'outbox') > 0, mark('fact', shopNode, 'event in the outbox')),
    ...when(growth(shopNode, 'unpublished') > 0, mark('fact', shopNode, 'event not persisted')),
    ...when(
      growth(shopNode, 'outbox') + growth(shopNode, 'unpublished') < 0,
      mark('fact', shopNode, 'nothing left to publish'),
    ),
    ...when(growth(queueNode, 'events') > 0, mark('fact', queueNode, 'event stored')),
    ...when(
      growth(warehouseNode, 'packed') > 0,
      isRepeat ? mark('harm', warehouseNode, 'packs it again') : mark('fact', warehouseNode, 'packs the order'),
    ),
  ];
}

const timerActions = { publish: 'publishes', commit: 'commits', deliver: 'redelivers' };

function stepsOf(config: RunConfig<Outbox>, settings: SettingValues, state: State): readonly (OutboxMove | false)[] {
  const { world, notes } = state;
  const isTalking = (node: number): boolean => world.network.some(({ from, to }) => from === node || to === node);
  const fire = (node: number, timer: 'publish' | 'commit' | 'deliver'): OutboxMove | false =>
    hasTimer(world, node, timer) && toPatternStep(config, state, { kind: 'fire', node, timer }, timerActions[timer]);
  return [
    world.requestsMade[shopNode] === 0 &&
      toPatternStep(config, state, { kind: 'request', node: shopNode }, 'takes an order'),
    fire(shopNode, 'commit'),
    // A sender only repeats itself once the message or its answer is lost.
    !isTalking(shopNode) && fire(shopNode, 'publish'),
    !isTalking(warehouseNode) && fire(queueNode, 'deliver'),
    world.requestsMade[shopNode] === 1 && {
      sentence: 'Shop crashes and restarts',
      fault: 'crash',
      cause: briefOutageEvents(shopNode),
      next: () => ({ world: restarted(config, world, shopNode), notes }),
    },
    ...world.network.flatMap((packet) => [
      toPatternStep(config, state, { kind: 'deliver', packet }),
      toPatternStep(config, state, { kind: 'drop', packet }),
      ...(packet.to === warehouseNode ? interruptedWork(config, settings, state, packet) : []),
    ]),
  ];
}

/** What can come between the consumer's work, its record of the id, and its acknowledgement. */
function interruptedWork(
  config: RunConfig<Outbox>,
  { acknowledge, ids }: SettingValues,
  { world, notes }: State,
  packet: Packet<Outbox>,
): readonly OutboxMove[] {
  const { packed = [] } = world.nodes[warehouseNode]?.durable ?? {};
  const delivered = applyMoveSequence(config, world, [{ kind: 'deliver', packet }]);
  const crash = { fault: 'crash', delivers: packet, sequel: briefOutageEvents(warehouseNode) } as const;
  if (acknowledge === 'before') {
    const sentence = 'Warehouse acknowledges the event, but crashes before packing the order';
    return [
      { sentence, ...crash, next: () => ({ world: withDurableState(delivered, warehouseNode, { packed }), notes }) },
    ];
  }
  const isNew = delivered.nodes[warehouseNode]?.durable.packed.length !== packed.length;
  const next = (): State => ({
    world: { ...delivered, network: delivered.network.filter(({ from }) => from !== warehouseNode) },
    notes: { isIdMissing: ids === 'after' && isNew },
  });
  const left = ids === 'after' ? 'saving its ID' : 'acknowledging it';
  return [
    { sentence: `Warehouse handles the event, but crashes before ${left}`, ...crash, next },
    {
      sentence: `Warehouse handles the event, but stalls before ${left}`,
      fault: 'pause',
      delivers: packet,
      sequel: [mark('trouble', warehouseNode, 'stalls')],
      next,
    },
  ];
}

/** The answers to a process that has crashed reach nobody, because its connections are gone. */
function restarted(config: RunConfig<Outbox>, world: World<Outbox>, node: number): World<Outbox> {
  const after = applyMoveSequence(config, world, [
    { kind: 'crash', node },
    { kind: 'restart', node },
  ]);
  return { ...after, network: after.network.filter(({ to }) => to !== node) };
}
