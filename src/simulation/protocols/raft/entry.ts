/** The catalog entry of Raft, with its invariants and observations. */
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { filterPackets } from '#simulation/protocols/kit/families/filter-packets.ts';
import type { Move } from '#simulation/simulator/move.ts';
import { noFaults, type FaultBudget, type RunConfig, type World } from '#simulation/simulator/world.ts';
import { assessRaft } from './assess.ts';
import { explainRaftAvailability } from './explain-availability.ts';
import { figure8Moves } from './figure-8.ts';
import { committedEntryInvariants, raftInvariants } from './invariants.ts';
import type { Raft } from './messages.ts';
import { raft } from './protocol.ts';
import type { RaftOptions, RaftBrokenRule } from './server.ts';

/** Creates the servers, and a client for each list of values to write. */
export function raftConfig(
  options: RaftOptions,
  budget: Partial<FaultBudget>,
  ...clients: readonly (readonly string[])[]
): RunConfig<Raft> {
  return {
    protocol: raft(options),
    size: options.servers + clients.length,
    budget: { ...noFaults, ...budget },
    requests: [...Array.from({ length: options.servers }, () => []), ...clients],
    sheltered: clients.map((_, client) => options.servers + client),
    comparesHistory: false,
  };
}

/**
 * The servers that currently lead, and their terms. Two leaders at once are fine if their terms differ: the older one
 * has just not heard of the newer one yet.
 */
export const findRaftLeaders = ({ nodes }: World<Raft>): readonly { readonly node: number; readonly term: number }[] =>
  nodes.flatMap(({ volatile, durable }, node) =>
    volatile?.role === 'leader' ? [{ node, term: durable.currentTerm }] : [],
  );

/**
 * The world without answers that can no longer change anything. These are answers from a term that is over, answers to
 * a server that is no longer a candidate or leader in that term, and answers that tell a leader something it already
 * knows. A refused vote only matters if its term is newer.
 */
function withoutIdlePackets(world: World<Raft>): World<Raft> {
  return filterPackets(world, ({ from, to, message }) => {
    if (message.kind !== 'Vote' && message.kind !== 'AppendEntriesReply') return true;
    const { durable, volatile } = world.nodes[to] as World<Raft>['nodes'][number];
    if (message.term !== durable.currentTerm) return message.term > durable.currentTerm;
    if (message.kind === 'Vote') return message.voteGranted && volatile?.role === 'candidate';
    if (volatile?.role !== 'leader') return false;
    return !message.success || message.matchIndex > (volatile.matchIndex[from] as number);
  });
}

const options = {
  /** The requests of each client when no rule is switched off. */
  clients: [['x']] as readonly (readonly string[])[],
  shortestTimeout: 150,
  longestTimeout: 300,
  preVote: false,
  checkQuorum: false,
};

/**
 * How many messages a search lets be in flight. A leader has to be able to send to every follower while each of them
 * still has a message under way. With fewer, a large cluster could commit nothing, and would seem safe without any rule.
 */
const mostInFlight = (servers: number): number => Math.max(4, 2 * (servers - 1));

/**
 * For each rule, a setup that is just large enough to show what goes wrong without it. Two timer firings allow two
 * elections, or an election and a heartbeat.
 */
function configWithout(chosen: RaftOptions, asked: typeof options.clients | undefined): RunConfig<Raft> {
  // Elections go wrong without a client too, and the search is shorter then.
  const clients = asked ?? [];
  switch (chosen.broken) {
    case 'quorumIsHalf':
      return raftConfig({ ...chosen, servers: 4 }, { fires: 2 }, ...clients);
    case 'votesAreNotSaved':
      return raftConfig(chosen, { fires: 2, crashes: 1 }, ...clients);
    case 'acksOfOtherTermsCount':
      return raftConfig(chosen, { fires: 3 }, ...clients);
    case 'commitsOldTerms':
      return raftConfig({ ...chosen, servers: 5 }, { fires: 5 }, ['x'], ['y']);
    default:
      return raftConfig(chosen, { fires: 2 }, ...(asked ?? options.clients));
  }
}

const commitIndexOf = (node: World<Raft>['nodes'][number] | undefined): number =>
  node?.volatile && 'commitIndex' in node.volatile ? node.volatile.commitIndex : 0;

/** In a cluster of two, node 2 is the client, so the second crash hits B. */
const crashAndCut = (servers: number): readonly { readonly at: number; readonly move: Move<Raft> }[] => [
  { at: 400, move: { kind: 'crash', node: 0 } },
  { at: 700, move: { kind: 'restart', node: 0 } },
  { at: 800, move: { kind: 'cut', between: [0, 1] } },
  { at: 900, move: { kind: 'crash', node: Math.min(2, servers - 1) } },
  { at: 1200, move: { kind: 'heal', between: [0, 1] } },
  { at: 1300, move: { kind: 'restart', node: Math.min(2, servers - 1) } },
];

/**
 * There is one leader, all logs are equal, and the clients have their answers. We do not compare commit indexes,
 * because a new leader only learns what is committed with its next entry (§8).
 */
export const createRaftSettledCheck =
  ({ requests }: RunConfig<Raft>) =>
  (world: World<Raft>): boolean => {
    const { nodes, waiting, requestsMade } = world;
    const logs = nodes.flatMap(({ volatile, durable }) =>
      volatile?.role === 'client' ? [] : [JSON.stringify(durable.log)],
    );
    const isAnswered = waiting.every(
      (operation, node) => operation === null && requestsMade[node] === requests[node]?.length,
    );
    return isAnswered && logs.every((log) => log === logs[0]) && findRaftLeaders(world).length === 1;
  };

export const raftEntry: CatalogEntry<Raft> = {
  id: 'raft',
  name: 'Raft',
  source: 'Ongaro & Ousterhout 2014, In Search of an Understandable Consensus Algorithm, figure 2',
  brokenRules: {
    votesAreNotSaved: 'A server that restarts has forgotten whom it voted for.',
    quorumIsHalf: 'Half of the servers is enough, where it takes more than half.',
    noLogCheckOnVotes: 'A server votes for anyone, also for a candidate whose log lacks what its own holds.',
    acksOfOtherTermsCount: 'Votes and acknowledgements of an earlier term are counted in this one.',
    commitsOldTerms: 'A leader calls an entry of an earlier term committed as soon as a majority holds it.',
  },
  sizes: [3, 2, 4, 5, 6, 7],
  observations: {
    leaders: (world) => findRaftLeaders(world).length,
    /** The largest number of servers that lead the same term. */
    leadersInOneTerm: (world) => {
      const leaders = findRaftLeaders(world);
      return Math.max(0, ...leaders.map(({ term }) => leaders.filter((other) => other.term === term).length));
    },
    /** How many entries are committed, according to the server that knows of the most. */
    committed: ({ nodes }) => Math.max(...nodes.map(commitIndexOf)),
    /** The same number, but only among leaders that have already been replaced by a newer one. */
    committedByOldLeader: (world) => {
      const leaders = findRaftLeaders(world);
      const old = leaders.filter(({ term }) => leaders.some((other) => other.term > term));
      return Math.max(0, ...old.map(({ node }) => commitIndexOf(world.nodes[node])));
    },
    /** Servers whose log is shorter than what is committed, for example because they are cut off. */
    serversBehind: ({ nodes }) => {
      const committed = Math.max(...nodes.map(commitIndexOf));
      return nodes.filter(({ volatile, durable }) => volatile?.role !== 'client' && durable.log.length < committed)
        .length;
    },
    highestTerm: ({ nodes }) => Math.max(...nodes.map(({ durable }) => durable.currentTerm)),
    /**
     * Whether a leader lacks an entry that another server knows to be committed, or two servers know different
     * committed entries.
     */
    committedEntryLost: (world) => committedEntryInvariants.some(({ violation }) => violation(world)),
  },
  options,
  optionFields: {
    preVote: { label: 'Pre-Vote' },
    checkQuorum: { label: 'CheckQuorum' },
    shortestTimeout: { label: 'Shortest election timeout', range: [1, 100_000], isTime: true },
    longestTimeout: { label: 'Longest election timeout', range: [1, 100_000], isTime: true },
  },
  assess: assessRaft,
  cause: explainRaftAvailability,
  harmfulRuns: { commitsOldTerms: figure8Moves },
  example: (broken, size = 3, overrides) => {
    const rule = broken as RaftBrokenRule | undefined;
    const { shortestTimeout, longestTimeout, preVote, checkQuorum } = { ...options, ...overrides };
    const electionTimeout = () => [shortestTimeout, longestTimeout] as const;
    const chosen = { servers: size, broken: rule, electionTimeout, preVote, checkQuorum };
    const most = mostInFlight(size);
    const config = configWithout(chosen, overrides?.['clients'] as typeof options.clients | undefined);
    return {
      config,
      // With all rules in place, the search covers everything that two timer firings can cause, as long as only a
      // few messages are in flight at once. Without a rule, it finds a violation long before it has seen that many
      // states.
      ...(!rule && {
        within: ({ network }) => network.length <= most,
        bounds: [`at most ${most === 4 ? 'four' : most} messages under way at once`],
      }),
      // With CheckQuorum, even an answer that tells a leader nothing new keeps it in office.
      ...(rule !== 'acksOfOtherTermsCount' && !checkQuorum && { withoutIdlePackets }),
      timed: {
        link: { latency: [5, 15], loss: 0.02, duplication: 0.02 },
        faults: crashAndCut(size),
        thinkTime: [100, 300],
      },
      invariants: raftInvariants,
      hasSettled: createRaftSettledCheck(config),
    };
  },
};
