import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { noFaults, type World } from '#simulation/simulator/world.ts';
import {
  lastWriterWins,
  type LastWriterWins,
  type LastWriterWinsBrokenRule,
  type LastWriterWinsDurable,
} from './protocol.ts';

/** Returns the value that each node's client would read right now. */
export const listRegisterValues = ({ nodes }: World<LastWriterWins>): readonly (string | null)[] =>
  nodes.map(({ durable }) => durable.register?.value ?? null);

/**
 * Returns the durable state of each node whose last write has been lost, even though every surviving value was written
 * before it. A search that uses this needs `comparesHistory`.
 */
function findLostLaterWrites({ nodes, network, history }: World<LastWriterWins>): readonly LastWriterWinsDurable[] {
  const survivingValues = new Set(
    [...nodes.map(({ durable }) => durable.register), ...network.map(({ message }) => message.register)].map(
      (register) => register?.value,
    ),
  );
  const writes = history.flatMap((event) =>
    event.kind === 'invoked' && event.request.kind === 'write'
      ? [{ node: event.node, value: event.request.value }]
      : [],
  );
  // Writes are in the order in which they were made, so every write after the last survivor is lost.
  const lastSurvivingIndex = writes.findLastIndex(({ value }) => survivingValues.has(value));
  return writes.slice(lastSurvivingIndex + 1).flatMap(({ node, value }) => {
    const writer = nodes[node]?.durable;
    return writer?.wrote === value ? [writer] : [];
  });
}

const writeBeatsWhatItReplaced: Invariant<World<LastWriterWins>> = {
  name: 'A write wins over what its writer had read',
  violation: ({ nodes }) => {
    // `wrote` is the node's last write, and `over` is the value that it overwrote.
    const revertedNode = nodes.find(
      ({ durable: { register, over, wrote } }) => over !== null && wrote !== over && register?.value === over,
    )?.durable;
    return revertedNode
      ? `${revertedNode.wrote} was written over ${revertedNode.over}, and ${revertedNode.over} is back`
      : null;
  },
};

const brokenRules: Record<LastWriterWinsBrokenRule, string> = {
  ignoresSeenStamps: 'A stamp is what the node’s own clock says, even if a greater one has been seen.',
};

export const lastWriterWinsEntry: CatalogEntry<LastWriterWins> = {
  id: 'last-writer-wins',
  name: 'Last writer wins',
  source: 'Johnson & Thomas 1975, RFC 677; Kulkarni et al. 2014, Logical Physical Clocks',
  brokenRules,
  notes: (world) => findLostLaterWrites(world).map(({ wrote }) => `${wrote} was written later, and is on no copy`),
  observations: {
    /** How many acknowledged writes have been lost, even though every surviving value was written earlier. */
    laterWritesLost: (world) => findLostLaterWrites(world).length,
    /** Like `laterWritesLost`, but only counts writes whose writer had already seen another value. */
    laterWritesLostThoughSeen: (world) => findLostLaterWrites(world).filter(({ over }) => over !== null).length,
    replicasAgree: (world) => new Set(listRegisterValues(world)).size === 1,
    /** The value on each node, such as "x, nothing, y". */
    held: (world) =>
      listRegisterValues(world)
        .map((value) => value ?? 'nothing')
        .join(', '),
  },
  example: (broken) => ({
    config: {
      protocol: lastWriterWins({ broken: broken as LastWriterWinsBrokenRule | undefined }),
      size: 3,
      budget: { ...noFaults, ticks: 2, drops: 1, fires: 2 },
      requests: [[{ kind: 'write', value: 'x' }], [{ kind: 'write', value: 'y' }], []],
      comparesHistory: true,
    },
    timed: { link: { latency: [1, 6], loss: 0.2, duplication: 0.1 }, thinkTime: [5, 30], clockRates: [1, 0.5, 2] },
    invariants: [writeBeatsWhatItReplaced],
    hasSettled: (world) =>
      world.requestsMade[0] === 1 && world.requestsMade[1] === 1 && new Set(listRegisterValues(world)).size === 1,
  }),
};
