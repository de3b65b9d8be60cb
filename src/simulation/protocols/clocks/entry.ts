import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { noFaults, type RunConfig, type World } from '#simulation/simulator/world.ts';
import { clocks, type Clocks, type ClocksBrokenRule } from './protocol.ts';
import { compareTimestamps, type ClockKind, type CausalOrder } from './timestamps.ts';

/** Every pair of events, with their true causal relation and the relation that their timestamps claim. */
export function* compareEventPairs(kind: ClockKind, { nodes }: World<Clocks>) {
  const events = nodes.flatMap(({ durable }) => durable.events);
  for (const [index, one] of events.entries()) {
    for (const other of events.slice(index + 1)) {
      const truth = compareTimestamps('vector', one.past, other.past);
      const [first, second] = truth === 'after' ? [other, one] : [one, other];
      yield {
        first,
        second,
        truth: truth === 'after' ? 'before' : truth,
        claim: compareTimestamps(kind, first.stamp, second.stamp),
      };
    }
  }
}

/** Whether the timestamp of some effect is earlier than that of its cause. */
export const isEffectBeforeCause = (kind: ClockKind, world: World<Clocks>): boolean =>
  [...compareEventPairs(kind, world)].some(({ truth, claim }) => truth === 'before' && claim === 'after');

/** Whether the timestamps put two concurrent events in order. */
export const hasOrderedConcurrentEvents = (kind: ClockKind, world: World<Clocks>): boolean =>
  [...compareEventPairs(kind, world)].some(
    ({ truth, claim }) => truth === 'concurrent' && (claim === 'before' || claim === 'after'),
  );

/** The world itself shows which kind of timestamps it uses, because only a vector has an entry for each node. */
function pairsIn(world: World<Clocks>) {
  const isVector = world.nodes.some(({ durable }) => durable.stamp.length === world.nodes.length);
  return [...compareEventPairs(isVector ? 'vector' : 'lamport', world)];
}

/** Counts the pairs of events for which `isCounted` returns true. */
const countPairs =
  (isCounted: (truth: CausalOrder, claim: CausalOrder) => boolean) =>
  (world: World<Clocks>): number =>
    pairsIn(world).filter(({ truth, claim }) => isCounted(truth, claim)).length;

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

/** The least that one would expect of physical clocks. */
const noEffectBeforeItsCause: Invariant<World<Clocks>> = {
  name: 'No effect before its cause',
  violation: (world) =>
    isEffectBeforeCause('physical', world) ? 'an effect bears an earlier time than its cause' : null,
};

const options = { kind: 'lamport' as ClockKind, catchesUp: true, isSaved: true };

export const clocksEntry: CatalogEntry<Clocks> = {
  id: 'clocks',
  name: 'Clocks',
  source: 'Lamport 1978, Time, Clocks, and the Ordering of Events in a Distributed System',
  brokenRules: {
    physicalClocks: 'Events are stamped with whatever the machine’s own clock shows.',
    receiptDoesNotAdvance: 'A receipt does not move the clock past the stamp of its message (IR2b).',
    eventsDoNotAdvance: 'The clock does not move between two events of one process (IR1).',
    clockIsNotSaved: 'The clock is kept in memory only: a restarted process begins anew.',
  },
  options,
  notes: (world) => {
    const pairs = pairsIn(world);
    const reversed = pairs.find(({ truth, claim }) => truth === 'before' && claim === 'after');
    if (reversed) return [`“${reversed.second.name}” is stamped before its cause “${reversed.first.name}”`];
    const ordered = pairs.find(
      ({ truth, claim }) => truth === 'concurrent' && (claim === 'before' || claim === 'after'),
    );
    return ordered ? [`“${ordered.first.name}” and “${ordered.second.name}” are concurrent`] : [];
  },
  observations: {
    /** Pairs of a cause and its effect whose timestamps are in the wrong order. */
    effectsBeforeCauses: countPairs((truth, claim) => truth === 'before' && claim === 'after'),
    /** Pairs of a cause and its effect whose timestamps are in the wrong order or in none. */
    effectsNotAfterCauses: countPairs((truth, claim) => truth === 'before' && claim !== 'before'),
    /** Concurrent pairs that the timestamps nevertheless put in order. */
    ordersInvented: countPairs((truth, claim) => truth === 'concurrent' && (claim === 'before' || claim === 'after')),
    /** Pairs for which the timestamps claim anything but the truth. */
    lies: countPairs((truth, claim) => truth !== claim),
    events: ({ nodes }) => nodes.reduce((sum, { durable }) => sum + durable.events.length, 0),
  },
  example: (broken, _size, overrides) => {
    const { kind, catchesUp, isSaved } = {
      ...options,
      ...(broken === 'physicalClocks' && { kind: 'physical' as const }),
      ...overrides,
    };
    const config: RunConfig<Clocks> = {
      protocol: clocks({
        kind,
        ...(!catchesUp && { catchesUp }),
        ...(!isSaved && { isSaved }),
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
