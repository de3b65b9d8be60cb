/** A call that is repeated after a timeout, on the protocol in which a customer pays a shop. */
import { findDoubleCharges, hasGivenUp } from '#simulation/protocols/request-response/entry.ts';
import { requestResponse, serverNode, type RequestResponse } from '#simulation/protocols/request-response/protocol.ts';
import type { BoardState } from '#simulation/simulator/board.ts';
import type { RunConfig, World } from '#simulation/simulator/world.ts';
import type { DesignModel, SettingValues } from '#simulation/design/model.ts';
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
import { retrySettings } from './settings.ts';

type State = PatternState<RequestResponse, { readonly hasKeyExpired: boolean }>;
type RetryMove = PatternStep<RequestResponse, State['notes']>;

const customer = 1;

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
    const config = configOf(settings);
    const system = createPatternSystem({
      config,
      notes: { hasKeyExpired: false },
      steps: (state: State) => stepsOf(config, settings, state),
      changes: (before, after) => changesOf(settings, before, after),
      ...(settings['saved'] === 'memory' && { redraw: withKeysInMemory }),
      hasSucceeded: ({ world }) => isConfirmed(world) && chargesIn(world) > 0,
    });
    return {
      doneTwice: {
        system,
        isHarmed: ({ world }: State) => findDoubleCharges(world).length > 0,
        outcome: ({ notes }: State) => `The customer has paid twice. ${whyTwice(settings, notes.hasKeyExpired)}`,
      },
      lostWrite: {
        system,
        isHarmed: ({ world }: State) => isConfirmed(world) && chargesIn(world) === 0,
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

const chargesIn = ({ nodes }: World<RequestResponse>): number => nodes[serverNode]?.durable.charges.length ?? 0;

const isConfirmed = ({ history }: World<RequestResponse>): boolean =>
  history.some((event) => event.kind === 'returned' && event.response === 'charged');

function changesOf(
  { saved }: SettingValues,
  before: World<RequestResponse>,
  after: World<RequestResponse>,
): readonly StepEvent[] {
  const [hadKey, hasKey] = [before, after].map(({ nodes }) => Boolean(nodes[serverNode]?.durable.keys.length));
  const charges = chargesIn(after);
  const kept = saved === 'memory' ? 'remembers the key' : 'saves the key';
  return [
    ...when(
      charges > chargesIn(before),
      charges > 1 ? mark('harm', serverNode, 'charges again') : mark('fact', serverNode, 'charges 20'),
    ),
    ...when(hadKey !== hasKey, mark('fact', serverNode, hasKey ? kept : 'key is gone')),
    ...when(isConfirmed(after) && !isConfirmed(before) && charges === 0, mark('harm', serverNode, 'never charged')),
    ...when(hasGivenUp(after) && !hasGivenUp(before), mark('harm', customer, 'gives up')),
  ];
}

/** The protocol keeps its keys on disk, even where this model lets a crash erase them. */
const withKeysInMemory = (board: BoardState): BoardState => ({
  ...board,
  nodes: board.nodes.map((node) => ({
    ...node,
    summary: { ...node.summary, facts: (node.summary.facts ?? []).map((fact) => ({ ...fact, isOnDisk: false })) },
  })),
});

function whyTwice({ key, saved }: SettingValues, hasKeyExpired: boolean): string {
  if (key === 'none') return 'Nothing told the shop that the second request was a retry.';
  if (key === 'each') return 'The retry had a new key, so it looked like a new payment.';
  if (hasKeyExpired) return 'The shop had deleted the key before the retry arrived.';
  if (saved === 'memory') return 'The charge survived the crash, but its key didn’t.';
  return saved === 'started'
    ? 'A key that’s only marked as started doesn’t show whether the work was done, so the retry did it again.'
    : 'The retry arrived after the charge, but the key hadn’t been saved.';
}

function configOf({ retries, key, saved }: SettingValues): RunConfig<RequestResponse> {
  const isSavedLater = saved === 'after' || saved === 'started';
  const brokenWithKey = isSavedLater ? 'keyNotSavedWithWork' : undefined;
  const protocol = requestResponse({
    retries: Number(retries),
    answersLater: true,
    broken: key === 'same' ? brokenWithKey : 'noIdempotencyKey',
  });
  return {
    protocol: saved === 'after' ? blindToRunningCalls(protocol) : protocol,
    size: 2,
    budget: unlimitedFaultBudget,
    requests: [[], [20]],
    comparesHistory: true,
  };
}

/** A server that marks no key as started cannot tell that another attempt is still running. */
const blindToRunningCalls = (protocol: RequestResponse): RequestResponse => ({
  ...protocol,
  step: (durable, volatile, event, context) => {
    if (event.kind !== 'message' || context.self !== serverNode)
      return protocol.step(durable, volatile, event, context);
    const step = protocol.step(durable, { ...volatile, unanswered: [] }, event, context);
    return { ...step, volatile: { ...volatile, unanswered: [...volatile.unanswered, ...step.volatile.unanswered] } };
  },
});

function stepsOf(
  config: RunConfig<RequestResponse>,
  settings: SettingValues,
  state: State,
): readonly (RetryMove | false)[] {
  const { world, notes } = state;
  const isWorking = hasTimer(world, serverNode, 'finish');
  const isWaiting = hasTimer(world, customer, 'retry');
  const isQuiet = !isWorking && world.network.length === 0;
  const timeout = toPatternStep(config, state, { kind: 'fire', node: customer, timer: 'retry' }, 'times out');
  const hasSavedKey = (world.nodes[serverNode]?.durable.keys.length ?? 0) > 0;
  const canExpire = hasSavedKey && Number(settings['lastRetry']) > Number(settings['lifetime']);
  // Another instance takes over at once, so a crash costs one attempt.
  const restarted = (from: World<RequestResponse>): State => {
    const after = applyMoveSequence(config, from, [
      { kind: 'crash', node: serverNode },
      { kind: 'restart', node: serverNode },
    ]);
    return { world: settings['saved'] === 'memory' ? withDurableState(after, serverNode, { keys: [] }) : after, notes };
  };
  return [
    world.requestsMade[customer] === 0 && toPatternStep(config, state, { kind: 'request', node: customer }),
    isWaiting && {
      sentence: 'Shop is unreachable until all retries have timed out',
      fault: 'cut',
      cause: [mark('trouble', serverNode, 'is unreachable for every retry')],
      next: () => outlasted(config, state),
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
            const { charges = [] } = world.nodes[serverNode]?.durable ?? {};
            return restarted(
              withDurableState(applyMoveSequence(config, world, [{ kind: 'deliver', packet }]), serverNode, {
                charges,
              }),
            );
          },
        },
    ]),
    isWorking && toPatternStep(config, state, { kind: 'fire', node: serverNode, timer: 'finish' }),
    isWaiting && isQuiet && timeout,
    isWaiting &&
      !isQuiet && {
        ...timeout,
        sentence: `Shop is slow, and ${timeout.sentence}`,
        fault: 'pause',
        cause: [mark('trouble', serverNode, 'is slow'), ...(timeout.cause ?? [])],
      },
    isWorking && {
      sentence: 'Shop crashes before responding, and restarts',
      fault: 'crash',
      cause: briefOutageEvents(serverNode),
      next: () => restarted(world),
    },
    isWaiting &&
      isQuiet &&
      canExpire && {
        sentence: 'The key expires, and Shop deletes it',
        next: () => ({ world: withDurableState(world, serverNode, { keys: [] }), notes: { hasKeyExpired: true } }),
      },
  ];
}

function outlasted(config: RunConfig<RequestResponse>, { world, notes }: State): State {
  let after = world;
  while (hasTimer(after, customer, 'retry')) {
    after = applyMoveSequence(config, after, [{ kind: 'fire', node: customer, timer: 'retry' }]);
  }
  return { world: { ...after, network: [] }, notes };
}
