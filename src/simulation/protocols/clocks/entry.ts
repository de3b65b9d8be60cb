import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { noFaults, type RunConfig, type World } from '#simulation/simulator/world.ts';
import { clocks, type Clocks, type ClocksBrokenRule } from './protocol.ts';
import { compareTimestamps, type ClockKind, type CausalOrder } from './timestamps.ts';

/**
 * Yields every pair of events, with their true causal order (`truth`) and the order that their timestamps imply
 * (`claim`). If one event caused the other, `first` is the cause, so `truth` is never `after`.
 */
export function* compareEventPairs(kind: ClockKind, { nodes }: World<Clocks>) {
  const events = nodes.flatMap(({ durable }) => durable.events);
  for (const [index, eventA] of events.entries()) {
    for (const eventB of events.slice(index + 1)) {
      // `past` is an event's true vector clock, whichever kind of clock is being simulated.
      const truth = compareTimestamps('vector', eventA.past, eventB.past);
      const [first, second] = truth === 'after' ? [eventB, eventA] : [eventA, eventB];
      yield {
        first,
        second,
        truth: truth === 'after' ? 'before' : truth,
        claim: compareTimestamps(kind, first.stamp, second.stamp),
      };
    }
  }
}

/** Whether any effect has an earlier timestamp than its cause. */
export const isEffectBeforeCause = (kind: ClockKind, world: World<Clocks>): boolean =>
  [...compareEventPairs(kind, world)].some(({ truth, claim }) => truth === 'before' && claim === 'after');

/**
 * Calls `compareEventPairs`, inferring the kind of clock from the length of its timestamps. A vector timestamp has an
 * entry for each node, and all other kinds compare the same way as Lamport timestamps. This needs at least three nodes,
 * because a hybrid timestamp has two entries.
 */
function compareEventPairsInferringKind(world: World<Clocks>) {
  const isVector = world.nodes.some(({ durable }) => durable.stamp.length === world.nodes.length);
  return [...compareEventPairs(isVector ? 'vector' : 'lamport', world)];
}

/** Returns an observation that counts the pairs of events that satisfy `isCounted`. */
const createPairCounter =
  (isCounted: (truth: CausalOrder, claim: CausalOrder) => boolean) =>
  (world: World<Clocks>): number =>
    compareEventPairsInferringKind(world).filter(({ truth, claim }) => isCounted(truth, claim)).length;

/** Lamport 1978, the Clock Condition: if a happened before b, then C(a) < C(b). */
export const clockCondition = (kind: ClockKind): Invariant<World<Clocks>> => ({
  name: 'Clock Condition',
  violation: (world) => {
    for (const { truth, claim, first, second } of compareEventPairs(kind, world)) {
      if (truth === 'before' && claim !== 'before') {
        return `${second.name} followed from ${first.name}, and is not stamped later`;
      }
    }
    return null;
  },
});

/** A weaker form of the Clock Condition that allows ties. It's the least you'd expect of physical clocks. */
const noEffectBeforeItsCause: Invariant<World<Clocks>> = {
  name: 'No effect before its cause',
  violation: (world) =>
    isEffectBeforeCause('physical', world) ? 'an effect bears an earlier time than its cause' : null,
};

/** These are documented in `ClocksOptions`. */
const defaultOptions = { kind: 'lamport' as ClockKind, catchesUp: true, isSaved: true };

export const clocksEntry: CatalogEntry<Clocks> = {
  id: 'clocks',
  name: 'Clocks',
  source: 'Lamport 1978, Time, Clocks, and the Ordering of Events in a Distributed System',
  brokenRules: {
    physicalClocks: 'Events are stamped with whatever the machine’s own clock shows.',
    // IR1 and IR2b are implementation rules in Lamport's paper.
    receiptDoesNotAdvance: 'A receipt does not move the clock past the stamp of its message (IR2b).',
    eventsDoNotAdvance: 'The clock does not move between two events of one process (IR1).',
    clockIsNotSaved: 'The clock is kept in memory only: a restarted process begins anew.',
  },
  options: defaultOptions,
  notes: (world) => {
    const pairs = compareEventPairsInferringKind(world);
    const reversedPair = pairs.find(({ truth, claim }) => truth === 'before' && claim === 'after');
    if (reversedPair) return [`“${reversedPair.second.name}” is stamped before its cause “${reversedPair.first.name}”`];
    const falselyOrderedPair = pairs.find(
      ({ truth, claim }) => truth === 'concurrent' && (claim === 'before' || claim === 'after'),
    );
    return falselyOrderedPair
      ? [`“${falselyOrderedPair.first.name}” and “${falselyOrderedPair.second.name}” are concurrent`]
      : [];
  },
  observations: {
    /** Cause-and-effect pairs whose timestamps are in the wrong order. */
    effectsBeforeCauses: createPairCounter((truth, claim) => truth === 'before' && claim === 'after'),
    /** Cause-and-effect pairs whose timestamps are in the wrong order, equal or incomparable. */
    effectsNotAfterCauses: createPairCounter((truth, claim) => truth === 'before' && claim !== 'before'),
    /** Concurrent pairs that the timestamps put in order anyway. */
    ordersInvented: createPairCounter(
      (truth, claim) => truth === 'concurrent' && (claim === 'before' || claim === 'after'),
    ),
    /** Pairs whose timestamp order differs in any way from their true causal order. */
    lies: createPairCounter((truth, claim) => truth !== claim),
    events: ({ nodes }) => nodes.reduce((sum, { durable }) => sum + durable.events.length, 0),
  },
  example: (broken, _size, overrides) => {
    const { kind, catchesUp, isSaved } = {
      ...defaultOptions,
      ...(broken === 'physicalClocks' && { kind: 'physical' as const }),
      ...overrides,
    };
    const config: RunConfig<Clocks> = {
      protocol: clocks({
        kind,
        // Only pass these when they're false. Their defaults depend on `broken`, which an explicit `true` would
        // override.
        ...(!catchesUp && { catchesUp }),
        ...(!isSaved && { isSaved }),
        // `physicalClocks` has already been applied through `kind`. The protocol itself has no such rule.
        broken: broken === 'physicalClocks' ? undefined : (broken as ClocksBrokenRule | undefined),
      }),
      size: 3,
      budget: { ...noFaults, ticks: 2, crashes: 1 },
      requests: [
        [
          { name: 'question', to: 1 },
          { name: 'note', to: 2 },
        ],
        [{ name: 'answer', to: 2 }],
        // With `to: null`, this is a local event that sends no message.
        [{ name: 'look', to: null }],
      ],
      comparesHistory: false,
    };
    return {
      config,
      timed: { link: { latency: [2, 10], loss: 0.1, duplication: 0.1 }, thinkTime: [1, 20] },
      invariants: [kind === 'physical' ? noEffectBeforeItsCause : clockCondition(kind)],
      hasSettled: ({ waiting, network }) => network.length === 0 && waiting.every((operation) => operation === null),
    };
  },
};
