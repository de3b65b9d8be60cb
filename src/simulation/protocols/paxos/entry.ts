/** The catalog entry for Paxos, with its invariants and observations. Section numbers refer to Paxos Made Simple. */
import { formatList } from '#base/format-list.ts';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { filterPackets } from '#simulation/protocols/kit/families/filter-packets.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { noFaults, type FaultBudget, type RunConfig, type World } from '#simulation/simulator/world.ts';
import { withLostDisk } from './lost-disk.ts';
import type { Paxos } from './messages.ts';
import { paxos, type PaxosOptions, type PaxosBrokenRule } from './protocol.ts';

/**
 * Builds a cluster with one node for each list in `requests`. A list holds the values that the node's client proposes.
 * With `losesDisk`, node 1 (B) can lose its disk.
 */
export const paxosConfig = (
  options: PaxosOptions & { readonly losesDisk?: boolean; readonly sitsOut?: boolean },
  requests: readonly (readonly string[])[],
  budget: Partial<FaultBudget> = {},
): RunConfig<Paxos> => ({
  protocol: options.losesDisk ? withLostDisk(paxos(options), 1, options.sitsOut === true) : paxos(options),
  size: requests.length,
  budget: { ...noFaults, fires: 0, ...budget },
  requests,
  comparesHistory: false,
});

/**
 * Returns every value that was ever chosen, meaning that a majority accepted it in the same ballot, regardless of what
 * they've accepted since (§2.1). Also includes any value that a node believes is chosen. Agreement allows only one.
 */
export function findChosenValues({ nodes }: World<Paxos>): readonly string[] {
  const values: string[] = [];
  const addUnique = (value: string): void => {
    if (!values.includes(value)) values.push(value);
  };
  for (const { volatile, durable } of nodes) {
    if (volatile && volatile.chosen !== null) addUnique(volatile.chosen);
    for (const { ballot, value } of durable.votes) {
      if (2 * nodes.filter((node) => node.durable.votes.some((vote) => vote.ballot === ballot)).length > nodes.length) {
        addUnique(value);
      }
    }
  }
  return values;
}

/**
 * Returns the lowest ballot in which a majority accepted the value, along with its acceptors. It falls back on the
 * lowest ballot in which any node accepted the value, and then on ballot 0 with no acceptors.
 */
function findDecidingBallot({ nodes }: World<Paxos>, value: string): { ballot: number; acceptors: readonly number[] } {
  const votes = nodes.flatMap(({ durable }) => durable.votes.filter((vote) => vote.value === value));
  const ballots = votes
    .toSorted((a, b) => a.ballot - b.ballot)
    .map(({ ballot }) => ({
      ballot,
      acceptors: nodes.flatMap(({ durable }, node) =>
        durable.votes.some((vote) => vote.ballot === ballot) ? [node] : [],
      ),
    }));
  return (
    ballots.find(({ acceptors }) => 2 * acceptors.length > nodes.length) ?? ballots[0] ?? { ballot: 0, acceptors: [] }
  );
}

/**
 * Returns notes on which values are chosen. A node only displays its latest accepted value, so the notes also mention
 * earlier acceptances that have since been replaced.
 */
function describeChosenValues(world: World<Paxos>, names: readonly string[]): readonly string[] {
  const chosenValues = findChosenValues(world);
  const acceptedValues = world.nodes.flatMap(({ durable }) => durable.votes.map(({ value }) => value));
  return [...new Set([...chosenValues, ...acceptedValues])].flatMap((value) => {
    const { ballot, acceptors } = findDecidingBallot(world, value);
    const acceptorNames = formatList(acceptors.map((node) => names[node] ?? ''));
    const isReplaced = acceptors.some((node) => world.nodes[node]?.durable.accepted?.value !== value);
    if (chosenValues.includes(value)) {
      return `${value} chosen by ${acceptorNames}${isReplaced ? ` in ballot ${ballot}` : ''}`;
    }
    return isReplaced ? `earlier, ${acceptorNames} accepted ${value} in ballot ${ballot}` : [];
  });
}

/**
 * Removes packets that can no longer affect the correct protocol, whenever they arrive:
 * - requests that would be rejected, if the proposer has abandoned their ballot (its ballots only increase);
 * - replies for an abandoned ballot, or for a phase that's over;
 * - `Chosen` messages to a node that already knows the value, if no crash can make it forget.
 */
function withoutIdlePackets(world: World<Paxos>): World<Paxos> {
  const { nodes, budget } = world;
  const canMatter = ({ from, to, message }: World<Paxos>['network'][number]): boolean => {
    const receiver = nodes[to];
    const sender = nodes[from];
    if (!receiver || !sender) return true;
    // Only `Propose` and `Chosen` have no ballot.
    if (!('ballot' in message)) {
      return message.kind === 'Propose' || receiver.volatile?.chosen !== message.value || budget.crashes > 0;
    }
    const { ballot, kind } = message;
    if (kind === 'Prepare' || kind === 'Accept') {
      return ballot >= receiver.durable.promised || ballot === sender.durable.ballot;
    }
    if (ballot !== receiver.durable.ballot) return false;
    return kind === 'Reject' || receiver.volatile?.phase === (kind === 'Promise' ? 'preparing' : 'accepting');
  };
  return filterPackets(world, canMatter);
}

const agreement: Invariant<World<Paxos>> = {
  name: 'Agreement',
  violation: (world) => {
    const values = findChosenValues(world);
    return values.length > 1 ? `${values.join(' and ')} are both chosen` : null;
  },
};

/**
 * Returns the highest ballot that any proposer has started. If it keeps rising while no value is chosen, the proposers
 * are duelling (§2.4).
 */
export const highestBallot = ({ nodes }: World<Paxos>): number =>
  Math.max(...nodes.map(({ durable }) => durable.ballot));

/**
 * With `hasLeader`, only A proposes, on behalf of all nodes. With `losesDisk`, B’s disk can be replaced by an empty
 * one, and `sitsOut` controls whether B then stops voting.
 */
const defaultOptions = { hasLeader: false, savesPromises: true, losesDisk: false, sitsOut: false };

/** A's client proposes x, and C's client proposes z. */
const buildRequests = (size: number): string[][] =>
  Array.from({ length: size }, (_, node) => [['x'], [], ['z']][node] ?? []);

export const paxosEntry: CatalogEntry<Paxos> = {
  id: 'paxos',
  name: 'Paxos',
  source: 'Lamport 2001, Paxos Made Simple, §2',
  brokenRules: {
    acceptorsForgetPromises: 'An acceptor keeps its promises in memory, and a restart forgets them.',
    acceptorsIgnorePromises: 'An acceptor accepts what its promise to a higher ballot rules out.',
    quorumOfOne: 'One acceptor is enough, where it takes a majority.',
    proposersIgnorePromisedValues: 'A proposer insists on its own value, whatever the promises tell it.',
  },
  sizes: [3, 5],
  options: defaultOptions,
  optionFields: { hasLeader: { label: 'Only A proposes, on behalf of all nodes' } },
  notes: describeChosenValues,
  observations: {
    /** How many different values were ever chosen. */
    valuesChosen: (world) => findChosenValues(world).length,
    /** The chosen values, such as "x and z". */
    chosen: (world) => findChosenValues(world).join(' and ') || 'nothing',
    ballotsBegun: ({ nodes }) => nodes.reduce((sum, { durable }) => sum + durable.begun, 0),
    highestBallot,
    /** Whether the first node has accepted a value. */
    hasFirstAccepted: ({ nodes }) => (nodes[0]?.durable.votes.length ?? 0) > 0,
  },
  example: (broken, size = 3, overrides) => ({
    config: paxosConfig(
      {
        ...defaultOptions,
        ...overrides,
        leader: { ...defaultOptions, ...overrides }.hasLeader ? 0 : undefined,
        broken: broken as PaxosBrokenRule | undefined,
      },
      buildRequests(size),
      { crashes: broken === 'acceptorsForgetPromises' ? 1 : 0 },
    ),
    // Removing packets is only safe if the protocol is correct and acceptors never forget a promise.
    ...(broken === undefined &&
      overrides?.['savesPromises'] !== false &&
      !overrides?.['losesDisk'] && { withoutIdlePackets }),
    timed: {
      link: { latency: [5, 15], loss: 0.1, duplication: 0.1 },
      faults: [
        { at: 12, move: { kind: 'crash', node: 0 } },
        { at: 60, move: { kind: 'restart', node: 0 } },
        { at: 80, move: { kind: 'cut', between: [1, 2] } },
        { at: 160, move: { kind: 'heal', between: [1, 2] } },
      ],
      thinkTime: [0, 20],
    },
    invariants: [agreement],
    hasSettled: ({ waiting, requestsMade }) =>
      requestsMade.some((count) => count > 0) && waiting.every((operation) => operation === null),
  }),
};
