/**
 * Models a lock that protects a data store, using the lease lock protocol. The first client takes the lock and suffers
 * the faults, and the second client takes the lock as soon as it can.
 */
import { leaseLockConfig } from '#simulation/protocols/lease-lock/entry.ts';
import { lockServiceNode, storeNode, type LeaseLock } from '#simulation/protocols/lease-lock/protocol.ts';
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import type { RunConfig } from '#simulation/simulator/world.ts';
import type { CanReach, DesignModel, SettingValues } from '#optional/design/rules/model.ts';
import {
  applyMoveSequence,
  unlimitedFaultBudget,
  deliverPacketTo,
  createPatternSystem,
} from '#optional/design/rules/patterns/protocol-steps.ts';
import { mark, NETWORK_CHANGE } from '#optional/design/rules/step-events.ts';
import { buildLockFreedEvents, buildLockAcquireEvents, buildStoreWriteEvents } from './events.ts';
import {
  initialLockNotes,
  isServiceUp,
  listLockServiceFaults,
  withFreeLock,
  type LockNotes,
  type LockState,
  type LockStep,
} from './lock-service.ts';
import { validateLockSettings, lockSettings } from './settings.ts';

// The clients come after the lock service and the store in the protocol's list of nodes.
const firstClientNode = 2;
const secondClientNode = 3;

const isWorking = ({ world }: LockState, client: number): boolean => world.nodes[client]?.volatile?.phase === 'writing';

const hasSecondClientWritten = ({ world }: LockState): boolean =>
  world.history.some(
    (event) => event.kind === 'returned' && event.node === secondClientNode && event.response === 'written',
  );

export const lockModel: DesignModel = {
  id: 'lock',
  settings: lockSettings,
  refusal: validateLockSettings,
  faults: ['crash', 'powerLoss', 'lostDisk', 'pause', 'cut', 'skewedClock'],
  questions: [
    {
      id: 'lostWrite',
      harm: 'lostWrite',
      severity: 'loss',
      title: 'A former lock holder overwrites data',
      text: 'Can a former lock holder overwrite an acknowledged write?',
      effect: 'let a former lock holder overwrite an acknowledged write',
      implies: ['doneTwice'],
    },
    {
      id: 'doneTwice',
      harm: 'doneTwice',
      // Side effects that no fencing token protects, such as a payment or an email, can't be undone once they're
      // duplicated.
      severity: 'loss',
      title: 'Two clients work at once',
      text: 'Can two clients do the work at the same time?',
      effect: 'let two clients work at the same time',
    },
    {
      id: 'writesStop',
      harm: 'writesStop',
      severity: 'outage',
      title: 'Work stops until someone intervenes',
      text: 'Can the work stop until someone intervenes?',
      effect: 'stop the work until someone intervenes',
    },
  ],
  searches: (settings) => {
    const isFenced = settings['fencing'] === 'checked';
    const options = { duration: 1, broken: isFenced ? undefined : ('noFencingToken' as const) };
    // The first client writes x, and the second writes y.
    const config = { ...leaseLockConfig(options, ['x', 'y'], unlimitedFaultBudget), comparesHistory: true };
    const system = createPatternSystem({
      config,
      notes: initialLockNotes(settings),
      steps: (state: LockState) => listSteps(config, settings, state),
      hasSucceeded: hasSecondClientWritten,
      changes: buildLockFreedEvents,
      redraw: (board, notes) => redrawBoard(board, settings, notes),
    });
    return {
      lostWrite: {
        system,
        isHarmed: (state: LockState) =>
          hasSecondClientWritten(state) && state.world.nodes[storeNode]?.durable.written?.value === 'x',
        outcome: ({ notes }: LockState) =>
          `Client 1 has overwritten what Client 2 wrote under the lock. ${notes.whyFree}` +
          (isFenced ? ' The token counter was lost too, so both clients had the same token.' : ''),
      },
      ...(settings['outside'] !== 'nothing' && {
        doneTwice: {
          system,
          isHarmed: (state: LockState) => isWorking(state, firstClientNode) && isWorking(state, secondClientNode),
          outcome: ({ notes }: LockState) =>
            `Both clients believe they hold the lock. ${notes.whyFree}` +
            (isFenced ? ' A token only protects storage that checks it, not emails or calls to other services.' : ''),
        },
      }),
      writesStop: {
        system,
        isHarmed: (_: LockState, canReach: CanReach<LockState>) => !canReach(hasSecondClientWritten),
        outcome: ({ notes }: LockState) =>
          isServiceUp(settings, notes)
            ? 'The lock never expires, so nobody else can take it until its holder returns or someone deletes it.'
            : 'Nobody can take the lock until one of the lock service’s failed servers is back.',
      },
    };
  },
};

/** Lists the steps of both clients and of the lock service. An entry is `false` if that step isn't possible now. */
function listSteps(
  config: RunConfig<LeaseLock>,
  settings: SettingValues,
  state: LockState,
): readonly (LockStep | false)[] {
  const { world, notes } = state;
  const { lease: currentLease } = world.nodes[lockServiceNode]?.durable ?? {};
  const isHeld = currentLease?.client === firstClientNode;
  const canAcquire = (client: number): boolean =>
    currentLease === null && isServiceUp(settings, notes) && world.requestsMade[client] === 0;
  const createAcquireStep = (client: number): LockStep => ({
    // The clients follow the store, so subtracting its index gives 1 or 2.
    sentence: `Client ${client - storeNode} takes the lock and starts its work`,
    cause: buildLockAcquireEvents(settings, world, client),
    next: () => ({
      notes,
      world: applyMoveSequence(config, world, [
        { kind: 'request', node: client },
        deliverPacketTo(lockServiceNode),
        deliverPacketTo(client),
        { kind: 'fire', node: client, timer: 'check' },
      ]),
    }),
  });
  const createWriteStep = (client: number): LockStep | false => {
    if (!isWorking(state, client) || world.nodes[client]?.status !== 'up') return false;
    const worldAfterWrite = applyMoveSequence(config, world, [
      { kind: 'fire', node: client, timer: 'write' },
      deliverPacketTo(storeNode),
    ]);
    const isRejected = worldAfterWrite.network.some(({ message }) => message.kind === 'Refused');
    const worldAfterResponse = applyMoveSequence(config, worldAfterWrite, [deliverPacketTo(client)]);
    // A client only releases the lock if it's still the holder.
    const nextWorld =
      currentLease?.client === client
        ? applyMoveSequence(config, worldAfterResponse, [deliverPacketTo(lockServiceNode)])
        : { ...worldAfterResponse, network: [] };
    return {
      sentence: `Client ${client - storeNode} writes ${config.requests[client]?.[0]}, and the store ${isRejected ? 'rejects its stale token' : 'accepts it'}`,
      cause: buildStoreWriteEvents(settings, world, client, isRejected),
      next: () => ({ world: nextWorld, notes }),
    };
  };
  return [
    canAcquire(firstClientNode) && createAcquireStep(firstClientNode),
    world.requestsMade[firstClientNode] === 1 && canAcquire(secondClientNode) && createAcquireStep(secondClientNode),
    createWriteStep(firstClientNode),
    createWriteStep(secondClientNode),
    ...(isWorking(state, firstClientNode) || isHeld ? listHolderSteps(config, settings, state, isHeld) : []),
    ...listLockServiceFaults(settings, state, isHeld),
  ];
}

/**
 * Lists the faults that can hit the first client while it works, its recovery from a pause, and the expiry of its
 * lease.
 */
function listHolderSteps(
  config: RunConfig<LeaseLock>,
  { lease, work, renewal }: SettingValues,
  state: LockState,
  isHeld: boolean,
): readonly (LockStep | false)[] {
  const { world, notes } = state;
  const status = world.nodes[firstClientNode]?.status;
  const createHolderTransition = (kind: 'pause' | 'resume' | 'crash') => (): LockState => ({
    world: applyMoveSequence(config, world, [{ kind, node: firstClientNode }]),
    notes,
  });
  const canWorkOutlastLease = Number(work) >= Number(lease);
  // A running client's lease only expires if the work is long enough and the lease isn't being renewed.
  const expiresDuringWork = canWorkOutlastLease && (renewal === 'never' || notes.isHolderCutOff);
  const expiryReason =
    status === 'up'
      ? 'The work took longer than the lease.'
      : 'A paused process can’t renew its lease or notice that it has expired, and a pause can outlast any lease.';
  return [
    status === 'up' && {
      sentence: 'Client 1 freezes just before it writes',
      fault: 'pause',
      cause: [mark('pause', firstClientNode, 'pauses')],
      next: createHolderTransition('pause'),
    },
    status === 'up' && {
      sentence: 'Client 1 crashes',
      fault: 'crash',
      cause: [mark('stop', firstClientNode, 'crashes')],
      next: createHolderTransition('crash'),
    },
    status === 'paused' && {
      sentence: 'Client 1 wakes up',
      isRepair: true,
      cause: [mark('recovery', firstClientNode, 'continues')],
      next: createHolderTransition('resume'),
    },
    status === 'up' &&
      renewal === 'background' &&
      !notes.isHolderCutOff && {
        sentence: 'Client 1 is cut off from the lock service, but keeps working',
        fault: 'cut',
        cause: [NETWORK_CHANGE],
        next: () => ({ world, notes: { ...notes, isHolderCutOff: true } }),
      },
    isHeld &&
      lease !== 'none' &&
      (status !== 'up' || expiresDuringWork) && {
        sentence: 'Client 1’s lease expires',
        cause: [mark('action', lockServiceNode, 'lease expires')],
        next: () => withFreeLock(state, expiryReason),
      },
  ];
}

/**
 * Adapts the protocol's board to this model. It hides the lease's end time, because the model doesn't use clocks, and
 * hides the tokens unless the store checks them.
 */
function redrawBoard(board: BoardState, settings: SettingValues, notes: LockNotes): BoardState {
  const hiddenFactPattern = settings['fencing'] === 'checked' ? /ends at/ : /ends at|token/;
  const isPersisted = settings['service'] === 'consensus' || settings['appendfsync'] === 'always';
  const nodes = board.nodes.map((node, index): BoardNode => {
    const facts = (node.summary.facts ?? [])
      .filter(({ name }) => !hiddenFactPattern.test(name))
      .map((fact) => (index === lockServiceNode ? { ...fact, isOnDisk: isPersisted } : fact))
      .map((fact) => (fact.name === 'writes' ? { ...fact, name: 'will write' } : fact));
    const downLabel = `${notes.serversDown} down`;
    return {
      ...node,
      role: index > storeNode && node.summary.isInCharge ? 'thinks it holds the lock' : null,
      ...(index === lockServiceNode &&
        notes.serversDown > 0 && { troubles: [{ text: `has ${downLabel}`, brief: downLabel }] }),
      summary: { ...node.summary, facts },
    };
  });
  return { ...board, nodes, cuts: notes.isHolderCutOff ? [[lockServiceNode, firstClientNode]] : [] };
}
