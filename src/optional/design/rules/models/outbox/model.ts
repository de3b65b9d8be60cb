/** Models a database and a queue, using the outbox protocol, in which a shop tells a warehouse about an order. */
import { outbox, shopNode, queueNode, warehouseNode, type Outbox } from '#simulation/protocols/outbox/protocol.ts';
import type { Packet, RunConfig, World } from '#simulation/simulator/world.ts';
import type { CanReach, DesignModel, SettingValues } from '#optional/design/rules/model.ts';
import {
  applyMoveSequence,
  unlimitedFaultBudget,
  hasTimer,
  createPatternSystem,
  toPatternStep,
  withDurableState,
  type PatternState,
  type PatternStep,
} from '#optional/design/rules/patterns/protocol-steps.ts';
import { briefOutageEvents, mark, when, type StepEvent } from '#optional/design/rules/step-events.ts';
import { outboxSettings } from './settings.ts';

/** `isIdMissing` means that the warehouse has packed the order, but hasn't saved the event's ID. */
type State = PatternState<Outbox, { readonly isIdMissing: boolean }>;
type OutboxStep = PatternStep<Outbox, State['notes']>;

const isOrderStored = ({ world }: State): boolean => world.nodes[shopNode]?.durable.orders.length === 1;
const countParcels = ({ world }: State): number => world.nodes[warehouseNode]?.durable.packed.length ?? 0;
const isOrderPacked = (state: State): boolean => countParcels(state) > 0;
const countQueuedEvents = ({ world }: State): number => world.nodes[queueNode]?.durable.events.length ?? 0;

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
    // In `checking`, the warehouse skips events whose ID it has already saved. In `blind`, it doesn't.
    const configs = { checking: createRunConfig(settings, true), blind: createRunConfig(settings, false) };
    const system = createPatternSystem({
      config: configs.checking,
      notes: { isIdMissing: false },
      steps: (state: State) =>
        listSteps(
          settings['ids'] === 'never' || state.notes.isIdMissing ? configs.blind : configs.checking,
          settings,
          state,
        ),
      changes: buildChangeEvents,
      // Hide the roles. The only one is the shop's raw request and response, which its list of orders already covers.
      redraw: (board) => ({ ...board, nodes: board.nodes.map((node) => ({ ...node, role: null })) }),
      hasSucceeded: (state) => isOrderStored(state) && isOrderPacked(state),
    });
    return {
      lostWrite: {
        system,
        isHarmed: (state: State, canReach: CanReach<State>) => isOrderStored(state) && !canReach(isOrderPacked),
        outcome: (state: State) =>
          countQueuedEvents(state) === 0
            ? 'The order is committed, but its event never reached the queue, and nothing will resend it.'
            : 'The event was acknowledged, so the queue won’t redeliver it, and the order is never packed.',
      },
      doneTwice: {
        system,
        isHarmed: (state: State) => countParcels(state) > 1,
        outcome: (state: State) =>
          `The order is packed twice. The event was ${countQueuedEvents(state) > 1 ? 'published' : 'delivered'} again, and the warehouse had no record of its ID.`,
      },
      neverStored: {
        system,
        isHarmed: (state: State, canReach: CanReach<State>) => isOrderPacked(state) && !canReach(isOrderStored),
        outcome: () =>
          'The warehouse has packed an order that was rolled back, because a published event can’t be taken back.',
      },
      staleRead: {
        system,
        isHarmed: (state: State) => isOrderPacked(state) && !isOrderStored(state),
        outcome: () =>
          'The event arrived before the commit, so if the warehouse queries the shop now, it won’t find the order.',
      },
    };
  },
};

/** The protocol can only break one rule at a time, so the shop and the warehouse each run their own instance of it. */
function createRunConfig({ publish }: SettingValues, checksIds: boolean): RunConfig<Outbox> {
  const dualWriteRule = publish === 'afterCommit' ? 'publishesFromMemory' : 'publishesBeforeCommit';
  const producer = outbox(publish === 'outbox' ? undefined : dualWriteRule);
  const consumer = outbox(checksIds ? undefined : 'packsEveryCopy');
  return {
    protocol: {
      ...producer,
      step: (durable, volatile, event, context) =>
        (context.self === warehouseNode ? consumer : producer).step(durable, volatile, event, context),
    },
    size: 3,
    budget: unlimitedFaultBudget,
    // The shop takes one order, and the other two nodes make no requests.
    requests: [['shoes'], [], []],
    comparesHistory: false,
  };
}

/** Returns the timeline events for a step, by comparing the lengths of the nodes' lists before and after it. */
function buildChangeEvents(before: World<Outbox>, after: World<Outbox>): readonly StepEvent[] {
  const getGrowth = (
    node: number,
    listName: 'orders' | 'outbox' | 'events' | 'packed' | 'unpublished' | 'uncommitted',
  ): number => {
    const getLength = ({ nodes }: World<Outbox>): number =>
      ({ ...nodes[node]?.durable, ...nodes[node]?.volatile })[listName]?.length ?? 0;
    return getLength(after) - getLength(before);
  };
  const wasAlreadyPacked = Boolean(before.nodes[warehouseNode]?.durable.packed.length);
  return [
    ...when(getGrowth(shopNode, 'orders') > 0, mark('fact', shopNode, 'order stored')),
    ...when(
      // A commit moves the order from one list to the other, so only a rollback makes their total shrink.
      getGrowth(shopNode, 'uncommitted') + getGrowth(shopNode, 'orders') < 0,
      mark('harm', shopNode, 'order rolled back'),
    ),
    ...when(getGrowth(shopNode, 'outbox') > 0, mark('fact', shopNode, 'event in the outbox')),
    ...when(getGrowth(shopNode, 'unpublished') > 0, mark('fact', shopNode, 'event not persisted')),
    ...when(
      getGrowth(shopNode, 'outbox') + getGrowth(shopNode, 'unpublished') < 0,
      mark('fact', shopNode, 'nothing left to publish'),
    ),
    ...when(getGrowth(queueNode, 'events') > 0, mark('fact', queueNode, 'event stored')),
    ...when(
      getGrowth(warehouseNode, 'packed') > 0,
      wasAlreadyPacked ? mark('harm', warehouseNode, 'packs it again') : mark('fact', warehouseNode, 'packs the order'),
    ),
  ];
}

const timerActions = { publish: 'publishes', commit: 'commits', deliver: 'redelivers' };

function listSteps(config: RunConfig<Outbox>, settings: SettingValues, state: State): readonly (OutboxStep | false)[] {
  const { world, notes } = state;
  const hasMessageInFlight = (node: number): boolean =>
    world.network.some(({ from, to }) => from === node || to === node);
  const createTimerStep = (node: number, timer: 'publish' | 'commit' | 'deliver'): OutboxStep | false =>
    hasTimer(world, node, timer) && toPatternStep(config, state, { kind: 'fire', node, timer }, timerActions[timer]);
  return [
    world.requestsMade[shopNode] === 0 &&
      toPatternStep(config, state, { kind: 'request', node: shopNode }, 'takes an order'),
    createTimerStep(shopNode, 'commit'),
    // A sender only retries once its message or the response has been lost.
    !hasMessageInFlight(shopNode) && createTimerStep(shopNode, 'publish'),
    !hasMessageInFlight(warehouseNode) && createTimerStep(queueNode, 'deliver'),
    world.requestsMade[shopNode] === 1 && {
      sentence: 'Shop crashes and restarts',
      fault: 'crash',
      cause: briefOutageEvents(shopNode),
      next: () => ({ world: crashAndRestart(config, world, shopNode), notes }),
    },
    ...world.network.flatMap((packet) => [
      toPatternStep(config, state, { kind: 'deliver', packet }),
      toPatternStep(config, state, { kind: 'drop', packet }),
      ...(packet.to === warehouseNode ? listConsumerFaults(config, settings, state, packet) : []),
    ]),
  ];
}

/**
 * Lists the faults that can interrupt the consumer between doing its work, saving the event's ID and acknowledging it.
 */
function listConsumerFaults(
  config: RunConfig<Outbox>,
  { acknowledge, ids }: SettingValues,
  { world, notes }: State,
  packet: Packet<Outbox>,
): readonly OutboxStep[] {
  const { packed = [] } = world.nodes[warehouseNode]?.durable ?? {};
  const worldAfterDelivery = applyMoveSequence(config, world, [{ kind: 'deliver', packet }]);
  const crashFields = { fault: 'crash', delivers: packet, sequel: briefOutageEvents(warehouseNode) } as const;
  if (acknowledge === 'before') {
    const sentence = 'Warehouse acknowledges the event, but crashes before packing the order';
    return [
      {
        sentence,
        ...crashFields,
        // Keep the acknowledgement that the delivery sent, but undo the packing.
        next: () => ({ world: withDurableState(worldAfterDelivery, warehouseNode, { packed }), notes }),
      },
    ];
  }
  const isNewlyPacked = worldAfterDelivery.nodes[warehouseNode]?.durable.packed.length !== packed.length;
  // Keep the warehouse's work, but drop its acknowledgement, so that the queue will redeliver the event.
  const next = (): State => ({
    world: { ...worldAfterDelivery, network: worldAfterDelivery.network.filter(({ from }) => from !== warehouseNode) },
    notes: { isIdMissing: ids === 'after' && isNewlyPacked },
  });
  const unfinishedAction = ids === 'after' ? 'saving its ID' : 'acknowledging it';
  return [
    { sentence: `Warehouse handles the event, but crashes before ${unfinishedAction}`, ...crashFields, next },
    {
      sentence: `Warehouse handles the event, but stalls before ${unfinishedAction}`,
      fault: 'pause',
      delivers: packet,
      sequel: [mark('trouble', warehouseNode, 'stalls')],
      next,
    },
  ];
}

/** Also drops the responses in flight to the node, because a crashed process loses its connections. */
function crashAndRestart(config: RunConfig<Outbox>, world: World<Outbox>, node: number): World<Outbox> {
  const nextWorld = applyMoveSequence(config, world, [
    { kind: 'crash', node },
    { kind: 'restart', node },
  ]);
  return { ...nextWorld, network: nextWorld.network.filter(({ to }) => to !== node) };
}
