/**
 * A lock that protects a store, on the protocol of the lock with a lease. The first client takes the lock and meets the
 * faults, and the second one takes it as soon as it can.
 */
import { leaseLockConfig } from '#simulation/protocols/lease-lock/entry.ts';
import { lockServiceNode, storeNode, type LeaseLock } from '#simulation/protocols/lease-lock/protocol.ts';
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import type { RunConfig } from '#simulation/simulator/world.ts';
import type { CanReach, DesignModel, SettingValues } from '#simulation/design/model.ts';
import {
  applyMoveSequence,
  unlimitedFaultBudget,
  deliverPacketTo,
  createPatternSystem,
} from '#simulation/design/patterns/protocol-steps.ts';
import { mark, NETWORK_CHANGE } from '#simulation/design/step-events.ts';
import { lockChangeEvents, lockAcquireEvents, storeWriteEvents } from './events.ts';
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

const first = 2;
const second = 3;

const isWorking = ({ world }: LockState, client: number): boolean => world.nodes[client]?.volatile?.phase === 'writing';

const hasSecondWritten = ({ world }: LockState): boolean =>
  world.history.some((event) => event.kind === 'returned' && event.node === second && event.response === 'written');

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
      // Whatever no token guards is done twice for good, such as a payment or an e-mail.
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
    const config = { ...leaseLockConfig(options, ['x', 'y'], unlimitedFaultBudget), comparesHistory: true };
    const system = createPatternSystem({
      config,
      notes: initialLockNotes(settings),
      steps: (state: LockState) => stepsOf(config, settings, state),
      hasSucceeded: hasSecondWritten,
      changes: lockChangeEvents,
      redraw: (board, notes) => redrawn(board, settings, notes),
    });
    return {
      lostWrite: {
        system,
        isHarmed: (state: LockState) =>
          hasSecondWritten(state) && state.world.nodes[storeNode]?.durable.written?.value === 'x',
        outcome: ({ notes }: LockState) =>
          `Client 1 has overwritten what Client 2 wrote under the lock. ${notes.whyFree}` +
          (isFenced ? ' The token counter was lost too, so both clients had the same token.' : ''),
      },
      ...(settings['outside'] !== 'nothing' && {
        doneTwice: {
          system,
          isHarmed: (state: LockState) => isWorking(state, first) && isWorking(state, second),
          outcome: ({ notes }: LockState) =>
            `Both clients believe they hold the lock. ${notes.whyFree}` +
            (isFenced ? ' A token only protects storage that checks it, not emails or calls to other services.' : ''),
        },
      }),
      writesStop: {
        system,
        isHarmed: (_: LockState, canReach: CanReach<LockState>) => !canReach(hasSecondWritten),
        outcome: ({ notes }: LockState) =>
          isServiceUp(settings, notes)
            ? 'The lock never expires, so nobody else can take it until its holder returns or someone deletes it.'
            : 'Nobody can take the lock until one of the lock service’s failed servers is back.',
      },
    };
  },
};

function stepsOf(
  config: RunConfig<LeaseLock>,
  settings: SettingValues,
  state: LockState,
): readonly (LockStep | false)[] {
  const { world, notes } = state;
  const { lease: lent } = world.nodes[lockServiceNode]?.durable ?? {};
  const isHeld = lent?.client === first;
  const canTake = (client: number): boolean =>
    lent === null && isServiceUp(settings, notes) && world.requestsMade[client] === 0;
  const takes = (client: number): LockStep => ({
    sentence: `Client ${client - storeNode} takes the lock and starts its work`,
    cause: lockAcquireEvents(settings, world, client),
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
  const writes = (client: number): LockStep | false => {
    if (!isWorking(state, client) || world.nodes[client]?.status !== 'up') return false;
    const answered = applyMoveSequence(config, world, [
      { kind: 'fire', node: client, timer: 'write' },
      deliverPacketTo(storeNode),
    ]);
    const isRefused = answered.network.some(({ message }) => message.kind === 'Refused');
    const done = applyMoveSequence(config, answered, [deliverPacketTo(client)]);
    // A client only releases a lock that is still its own.
    const after =
      lent?.client === client
        ? applyMoveSequence(config, done, [deliverPacketTo(lockServiceNode)])
        : { ...done, network: [] };
    return {
      sentence: `Client ${client - storeNode} writes ${config.requests[client]?.[0]}, and the store ${isRefused ? 'rejects its stale token' : 'accepts it'}`,
      cause: storeWriteEvents(settings, world, client, isRefused),
      next: () => ({ world: after, notes }),
    };
  };
  return [
    canTake(first) && takes(first),
    world.requestsMade[first] === 1 && canTake(second) && takes(second),
    writes(first),
    writes(second),
    ...(isWorking(state, first) || isHeld ? holderSteps(config, settings, state, isHeld) : []),
    ...listLockServiceFaults(settings, state, isHeld),
  ];
}

/** What can happen to the first client while it works, and how its lease ends. */
function holderSteps(
  config: RunConfig<LeaseLock>,
  { lease, work, renewal }: SettingValues,
  state: LockState,
  isHeld: boolean,
): readonly (LockStep | false)[] {
  const { world, notes } = state;
  const status = world.nodes[first]?.status;
  const holder = (kind: 'pause' | 'resume' | 'crash') => (): LockState => ({
    world: applyMoveSequence(config, world, [{ kind, node: first }]),
    notes,
  });
  const isLongWork = Number(work) >= Number(lease);
  const runsOut = isLongWork && (renewal === 'never' || notes.isHolderCutOff);
  const why =
    status === 'up'
      ? 'The work took longer than the lease.'
      : 'A paused process can’t renew its lease or notice that it has expired, and a pause can outlast any lease.';
  return [
    status === 'up' && {
      sentence: 'Client 1 freezes just before it writes',
      fault: 'pause',
      cause: [mark('pause', first, 'pauses')],
      next: holder('pause'),
    },
    status === 'up' && {
      sentence: 'Client 1 crashes',
      fault: 'crash',
      cause: [mark('stop', first, 'crashes')],
      next: holder('crash'),
    },
    status === 'paused' && {
      sentence: 'Client 1 wakes up',
      isRepair: true,
      cause: [mark('recovery', first, 'continues')],
      next: holder('resume'),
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
      (status !== 'up' || runsOut) && {
        sentence: 'Client 1’s lease expires',
        cause: [mark('action', lockServiceNode, 'lease expires')],
        next: () => withFreeLock(state, why),
      },
  ];
}

/** Leaves out the protocol's clocks, which this model does not use, and the tokens if nobody checks them. */
function redrawn(board: BoardState, settings: SettingValues, notes: LockNotes): BoardState {
  const hidden = settings['fencing'] === 'checked' ? /ends at/ : /ends at|token/;
  const isPersisted = settings['service'] === 'consensus' || settings['appendfsync'] === 'always';
  const nodes = board.nodes.map((node, index): BoardNode => {
    const facts = (node.summary.facts ?? [])
      .filter(({ name }) => !hidden.test(name))
      .map((fact) => (index === lockServiceNode ? { ...fact, isOnDisk: isPersisted } : fact))
      .map((fact) => (fact.name === 'writes' ? { ...fact, name: 'will write' } : fact));
    const down = `${notes.serversDown} down`;
    return {
      ...node,
      role: index > storeNode && node.summary.isInCharge ? 'thinks it holds the lock' : null,
      ...(index === lockServiceNode && notes.serversDown > 0 && { troubles: [{ text: `has ${down}`, brief: down }] }),
      summary: { ...node.summary, facts },
    };
  });
  return { ...board, nodes, cuts: notes.isHolderCutOff ? [[lockServiceNode, first]] : [] };
}
