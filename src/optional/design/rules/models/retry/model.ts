/**
 * Models a call that's retried after a timeout, using the request-response protocol, in which a customer pays a shop.
 */
import { findDoubleCharges, hasGivenUp } from '#simulation/protocols/request-response/entry.ts';
import { requestResponse, serverNode, type RequestResponse } from '#simulation/protocols/request-response/protocol.ts';
import type { BoardState } from '#simulation/simulator/board.ts';
import type { RunConfig, World } from '#simulation/simulator/world.ts';
import type { DesignModel, SettingValues } from '#optional/design/rules/model.ts';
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
import { retrySettings } from './settings.ts';

type State = PatternState<RequestResponse, { readonly hasKeyExpired: boolean }>;
type RetryStep = PatternStep<RequestResponse, State['notes']>;

const customerNode = 1;

export const retryModel: DesignModel = {
  id: 'retry',
  settings: retrySettings,
  faults: ['crash', 'pause', 'cut', 'lostMessage'],
  questions: [
    {
      id: 'doneTwice',
      harm: 'doneTwice',
      severity: 'loss',
      title: 'The work is done twice',
      text: 'Can the work be done twice?',
      effect: 'cause the work to be done twice',
    },
    {
      id: 'lostWrite',
      harm: 'lostWrite',
      severity: 'loss',
      title: 'Acknowledged work is never done',
      text: 'Can the caller be told “done” when the work wasn’t done?',
      effect: 'leave acknowledged work undone',
    },
    {
      id: 'writesStop',
      harm: 'writesStop',
      severity: 'passing',
      title: 'The caller gets no response',
      text: 'Can the caller run out of retries without a response?',
      effect: 'leave the caller without a response',
    },
  ],
  searches: (settings) => {
    const config = createRunConfig(settings);
    const system = createPatternSystem({
      config,
      notes: { hasKeyExpired: false },
      steps: (state: State) => listSteps(config, settings, state),
      changes: (before, after) => buildChangeEvents(settings, before, after),
      ...(settings['saved'] === 'memory' && { redraw: withKeysInMemory }),
      hasSucceeded: ({ world }) => isAcknowledged(world) && countCharges(world) > 0,
    });
    return {
      doneTwice: {
        system,
        isHarmed: ({ world }: State) => findDoubleCharges(world).length > 0,
        outcome: ({ notes }: State) =>
          `The customer has paid twice. ${explainDoubleCharge(settings, notes.hasKeyExpired)}`,
      },
      lostWrite: {
        system,
        isHarmed: ({ world }: State) => isAcknowledged(world) && countCharges(world) === 0,
        outcome: () =>
          'On the retry, the shop found the saved key and responded “charged”, but the charge was never made.',
      },
      writesStop: {
        system,
        isHarmed: ({ world }: State) => hasGivenUp(world),
        outcome: () =>
          'The customer has given up and can’t tell whether the payment went through, so someone has to look it up.',
      },
    };
  },
};

const countCharges = ({ nodes }: World<RequestResponse>): number => nodes[serverNode]?.durable.charges.length ?? 0;

const isAcknowledged = ({ history }: World<RequestResponse>): boolean =>
  history.some((event) => event.kind === 'returned' && event.response === 'charged');

function buildChangeEvents(
  { saved }: SettingValues,
  before: World<RequestResponse>,
  after: World<RequestResponse>,
): readonly StepEvent[] {
  const [hadKey, hasKey] = [before, after].map(({ nodes }) => Boolean(nodes[serverNode]?.durable.keys.length));
  const chargeCount = countCharges(after);
  const keySavedLabel = saved === 'memory' ? 'remembers the key' : 'saves the key';
  return [
    ...when(
      chargeCount > countCharges(before),
      chargeCount > 1 ? mark('harm', serverNode, 'charges again') : mark('fact', serverNode, 'charges 20'),
    ),
    ...when(hadKey !== hasKey, mark('fact', serverNode, hasKey ? keySavedLabel : 'key is gone')),
    ...when(
      isAcknowledged(after) && !isAcknowledged(before) && chargeCount === 0,
      mark('harm', serverNode, 'never charged'),
    ),
    ...when(hasGivenUp(after) && !hasGivenUp(before), mark('harm', customerNode, 'gives up')),
  ];
}

/**
 * Shows the keys as being in memory. The protocol always keeps them on disk, even when this model lets a crash erase
 * them.
 */
const withKeysInMemory = (board: BoardState): BoardState => ({
  ...board,
  nodes: board.nodes.map((node) => ({
    ...node,
    summary: { ...node.summary, facts: (node.summary.facts ?? []).map((fact) => ({ ...fact, isOnDisk: false })) },
  })),
});

function explainDoubleCharge({ key, saved }: SettingValues, hasKeyExpired: boolean): string {
  if (key === 'none') return 'Nothing told the shop that the second request was a retry.';
  if (key === 'each') return 'The retry had a new key, so it looked like a new payment.';
  if (hasKeyExpired) return 'The shop had deleted the key before the retry arrived.';
  if (saved === 'memory') return 'The charge survived the crash, but its key didn’t.';
  return saved === 'started'
    ? 'A key that’s only marked as started doesn’t show whether the work was done, so the retry did it again.'
    : 'The retry arrived after the charge, but the key hadn’t been saved.';
}

/** Configures the protocol, breaking whichever of its rules the settings don't follow. */
function createRunConfig({ retries, key, saved }: SettingValues): RunConfig<RequestResponse> {
  const isSavedLater = saved === 'after' || saved === 'started';
  const brokenKeyRule = isSavedLater ? 'keyNotSavedWithWork' : undefined;
  const protocol = requestResponse({
    retries: Number(retries),
    answersLater: true,
    broken: key === 'same' ? brokenKeyRule : 'noIdempotencyKey',
  });
  return {
    protocol: saved === 'after' ? withoutInProgressCheck(protocol) : protocol,
    size: 2,
    budget: unlimitedFaultBudget,
    // The customer makes one payment of 20.
    requests: [[], [20]],
    comparesHistory: true,
  };
}

/** A server that doesn't mark keys as started can't tell that another attempt is still running. */
const withoutInProgressCheck = (protocol: RequestResponse): RequestResponse => ({
  ...protocol,
  step: (durable, volatile, event, context) => {
    if (event.kind !== 'message' || context.self !== serverNode) {
      return protocol.step(durable, volatile, event, context);
    }
    const result = protocol.step(durable, { ...volatile, unanswered: [] }, event, context);
    return {
      ...result,
      volatile: { ...volatile, unanswered: [...volatile.unanswered, ...result.volatile.unanswered] },
    };
  },
});

/** Lists a state's steps. An entry is `false` if that step isn't possible now. */
function listSteps(
  config: RunConfig<RequestResponse>,
  settings: SettingValues,
  state: State,
): readonly (RetryStep | false)[] {
  const { world, notes } = state;
  const isServerWorking = hasTimer(world, serverNode, 'finish');
  const isCustomerWaiting = hasTimer(world, customerNode, 'retry');
  const isNothingPending = !isServerWorking && world.network.length === 0;
  const timeoutStep = toPatternStep(config, state, { kind: 'fire', node: customerNode, timer: 'retry' }, 'times out');
  const hasSavedKey = (world.nodes[serverNode]?.durable.keys.length ?? 0) > 0;
  const canKeyExpire = hasSavedKey && Number(settings['lastRetry']) > Number(settings['lifetime']);
  // Another instance takes over immediately, so a crash only costs one attempt.
  const crashAndRestart = (startWorld: World<RequestResponse>): State => {
    const nextWorld = applyMoveSequence(config, startWorld, [
      { kind: 'crash', node: serverNode },
      { kind: 'restart', node: serverNode },
    ]);
    return {
      world: settings['saved'] === 'memory' ? withDurableState(nextWorld, serverNode, { keys: [] }) : nextWorld,
      notes,
    };
  };
  return [
    world.requestsMade[customerNode] === 0 && toPatternStep(config, state, { kind: 'request', node: customerNode }),
    isCustomerWaiting && {
      sentence: 'Shop is unreachable until all retries have timed out',
      fault: 'cut',
      cause: [mark('trouble', serverNode, 'is unreachable for every retry')],
      next: () => exhaustRetries(config, state),
    },
    ...world.network.flatMap((packet) => [
      toPatternStep(config, state, { kind: 'deliver', packet }),
      toPatternStep(config, state, { kind: 'drop', packet }),
      settings['saved'] === 'before' &&
        packet.to === serverNode &&
        !hasSavedKey && {
          sentence: `Shop saves the key for attempt ${packet.message.attempt}, but crashes before charging`,
          fault: 'crash' as const,
          delivers: packet,
          sequel: briefOutageEvents(serverNode),
          next: () => {
            // Deliver the request so that the key is saved, then undo the charge.
            const { charges = [] } = world.nodes[serverNode]?.durable ?? {};
            return crashAndRestart(
              withDurableState(applyMoveSequence(config, world, [{ kind: 'deliver', packet }]), serverNode, {
                charges,
              }),
            );
          },
        },
    ]),
    isServerWorking && toPatternStep(config, state, { kind: 'fire', node: serverNode, timer: 'finish' }),
    // A timeout is normal once nothing is in progress. Any earlier, it means that the shop is slow, which is a fault.
    isCustomerWaiting && isNothingPending && timeoutStep,
    isCustomerWaiting &&
      !isNothingPending && {
        ...timeoutStep,
        sentence: `Shop is slow, and ${timeoutStep.sentence}`,
        fault: 'pause',
        cause: [mark('trouble', serverNode, 'is slow'), ...(timeoutStep.cause ?? [])],
      },
    isServerWorking && {
      sentence: 'Shop crashes before responding, and restarts',
      fault: 'crash',
      cause: briefOutageEvents(serverNode),
      next: () => crashAndRestart(world),
    },
    isCustomerWaiting &&
      isNothingPending &&
      canKeyExpire && {
        sentence: 'The key expires, and Shop deletes it',
        next: () => ({ world: withDurableState(world, serverNode, { keys: [] }), notes: { hasKeyExpired: true } }),
      },
  ];
}

/** Times out every remaining attempt, and drops all messages in flight. */
function exhaustRetries(config: RunConfig<RequestResponse>, { world, notes }: State): State {
  let nextWorld = world;
  while (hasTimer(nextWorld, customerNode, 'retry')) {
    nextWorld = applyMoveSequence(config, nextWorld, [{ kind: 'fire', node: customerNode, timer: 'retry' }]);
  }
  return { world: { ...nextWorld, network: [] }, notes };
}
