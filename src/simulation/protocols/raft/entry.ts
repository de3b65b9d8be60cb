/** The catalog entry for Raft, with its invariants and observations. */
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

/**
 * Builds a config with the servers, followed by one client for each list of values to write. Clients never crash or
 * pause.
 */
export function raftConfig(
  options: RaftOptions,
  budget: Partial<FaultBudget>,
  ...clientRequests: readonly (readonly string[])[]
): RunConfig<Raft> {
  return {
    protocol: raft(options),
    size: options.servers + clientRequests.length,
    budget: { ...noFaults, ...budget },
    requests: [...Array.from({ length: options.servers }, () => []), ...clientRequests],
    sheltered: clientRequests.map((_, clientIndex) => options.servers + clientIndex),
    comparesHistory: false,
  };
}

/**
 * Returns the current leaders and their terms. It's fine to have two leaders at once if their terms differ, because the
 * older one just hasn't heard about the newer one yet.
 */
export const findRaftLeaders = ({ nodes }: World<Raft>): readonly { readonly node: number; readonly term: number }[] =>
  nodes.flatMap(({ volatile, durable }, node) =>
    volatile?.role === 'leader' ? [{ node, term: durable.currentTerm }] : [],
  );

/**
 * Removes the replies that can no longer change anything: replies from a past term, replies to a server that's no
 * longer the candidate or leader in that term, and replies that tell a leader nothing new. A rejected vote only matters
 * if it has a newer term.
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

const defaultOptions = {
  /** The values that each client writes. Some broken rules use different clients (see `buildExampleConfig`). */
  clients: [['x']] as readonly (readonly string[])[],
  /** The range of the election timeout, in milliseconds. */
  shortestTimeout: 150,
  longestTimeout: 300,
  preVote: false,
  checkQuorum: false,
};

/**
 * Returns how many messages can be in flight during a search. A leader must be able to send to every follower while
 * each of them still has a message in flight. With a lower limit, a large cluster couldn't commit anything, so it would
 * look safe even with its rules broken.
 */
const getMaxInFlight = (serverCount: number): number => Math.max(4, 2 * (serverCount - 1));

/**
 * Returns a config that's just large enough to show what goes wrong with the broken rule, if there is one. Two timer
 * firings allow for two elections, or an election and a heartbeat.
 */
function buildExampleConfig(
  raftOptions: RaftOptions,
  clientsOverride: typeof defaultOptions.clients | undefined,
): RunConfig<Raft> {
  // The rules in the first three cases can break an election without any clients, and leaving them out shortens the
  // search.
  const electionClients = clientsOverride ?? [];
  switch (raftOptions.broken) {
    case 'quorumIsHalf':
      return raftConfig({ ...raftOptions, servers: 4 }, { fires: 2 }, ...electionClients);
    case 'votesAreNotSaved':
      return raftConfig(raftOptions, { fires: 2, crashes: 1 }, ...electionClients);
    case 'acksOfOtherTermsCount':
      return raftConfig(raftOptions, { fires: 3 }, ...electionClients);
    case 'commitsOldTerms':
      return raftConfig({ ...raftOptions, servers: 5 }, { fires: 5 }, ['x'], ['y']);
    default:
      return raftConfig(raftOptions, { fires: 2 }, ...(clientsOverride ?? defaultOptions.clients));
  }
}

/** Returns 0 for a client, or for a server that's down. */
const getCommitIndex = (node: World<Raft>['nodes'][number] | undefined): number =>
  node?.volatile && 'commitIndex' in node.volatile ? node.volatile.commitIndex : 0;

/**
 * The faults for a timed run. In a two-server cluster, node 2 is the client, so the second crash hits node 1 instead.
 */
const buildFaultSchedule = (serverCount: number): readonly { readonly at: number; readonly move: Move<Raft> }[] => [
  { at: 400, move: { kind: 'crash', node: 0 } },
  { at: 700, move: { kind: 'restart', node: 0 } },
  { at: 800, move: { kind: 'cut', between: [0, 1] } },
  { at: 900, move: { kind: 'crash', node: Math.min(2, serverCount - 1) } },
  { at: 1200, move: { kind: 'heal', between: [0, 1] } },
  { at: 1300, move: { kind: 'restart', node: Math.min(2, serverCount - 1) } },
];

/**
 * Returns a function that checks whether the cluster has settled: there's one leader, all logs are identical and every
 * request has had a response. Commit indexes aren't compared, because a new leader only learns what's committed once it
 * commits an entry of its own (§8).
 */
export const createRaftSettledCheck =
  ({ requests }: RunConfig<Raft>) =>
  (world: World<Raft>): boolean => {
    const { nodes, waiting, requestsMade } = world;
    const logs = nodes.flatMap(({ volatile, durable }) =>
      volatile?.role === 'client' ? [] : [JSON.stringify(durable.log)],
    );
    const areAllRequestsAnswered = waiting.every(
      (operation, node) => operation === null && requestsMade[node] === requests[node]?.length,
    );
    return areAllRequestsAnswered && logs.every((log) => log === logs[0]) && findRaftLeaders(world).length === 1;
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
    /** The maximum number of leaders that share a term. */
    leadersInOneTerm: (world) => {
      const leaders = findRaftLeaders(world);
      return Math.max(0, ...leaders.map(({ term }) => leaders.filter((leader) => leader.term === term).length));
    },
    /** The highest commit index on any server. */
    committed: ({ nodes }) => Math.max(...nodes.map(getCommitIndex)),
    /** The highest commit index among stale leaders, which have already been replaced by a leader in a newer term. */
    committedByOldLeader: (world) => {
      const leaders = findRaftLeaders(world);
      const staleLeaders = leaders.filter(({ term }) => leaders.some((leader) => leader.term > term));
      return Math.max(0, ...staleLeaders.map(({ node }) => getCommitIndex(world.nodes[node])));
    },
    /**
     * The number of servers whose log is shorter than the highest commit index, for example because they're cut off.
     */
    serversBehind: ({ nodes }) => {
      const maxCommitIndex = Math.max(...nodes.map(getCommitIndex));
      return nodes.filter(({ volatile, durable }) => volatile?.role !== 'client' && durable.log.length < maxCommitIndex)
        .length;
    },
    highestTerm: ({ nodes }) => Math.max(...nodes.map(({ durable }) => durable.currentTerm)),
    /**
     * Whether a leader is missing an entry that another server knows is committed, or two servers have committed
     * different entries at the same index.
     */
    committedEntryLost: (world) => committedEntryInvariants.some(({ violation }) => violation(world)),
  },
  options: defaultOptions,
  optionFields: {
    preVote: { label: 'Pre-Vote' },
    checkQuorum: { label: 'CheckQuorum' },
    shortestTimeout: { label: 'Shortest election timeout', range: [1, 100_000], isTime: true },
    longestTimeout: { label: 'Longest election timeout', range: [1, 100_000], isTime: true },
  },
  assess: assessRaft,
  explainStatus: explainRaftAvailability,
  scriptedCounterexamples: { commitsOldTerms: figure8Moves },
  example: (broken, size = 3, overrides) => {
    const brokenRule = broken as RaftBrokenRule | undefined;
    const { shortestTimeout, longestTimeout, preVote, checkQuorum } = { ...defaultOptions, ...overrides };
    const electionTimeout = () => [shortestTimeout, longestTimeout] as const;
    const raftOptions = { servers: size, broken: brokenRule, electionTimeout, preVote, checkQuorum };
    const maxInFlight = getMaxInFlight(size);
    const config = buildExampleConfig(raftOptions, overrides?.['clients'] as typeof defaultOptions.clients | undefined);
    return {
      config,
      // With every rule intact, the search covers everything that two timer firings can cause, as long as only a few
      // messages are in flight at once. A broken rule needs no such bound, because the search finds a violation long
      // before it has visited that many states.
      ...(!brokenRule && {
        within: ({ network }) => network.length <= maxInFlight,
        bounds: [`at most ${maxInFlight === 4 ? 'four' : maxInFlight} messages under way at once`],
      }),
      // These two cases need the replies that `withoutIdlePackets` would remove. The broken rule counts replies from
      // past terms, and with CheckQuorum, even a reply that tells the leader nothing new helps to keep it in office.
      ...(brokenRule !== 'acksOfOtherTermsCount' && !checkQuorum && { withoutIdlePackets }),
      timed: {
        link: { latency: [5, 15], loss: 0.02, duplication: 0.02 },
        faults: buildFaultSchedule(size),
        thinkTime: [100, 300],
      },
      invariants: raftInvariants,
      hasSettled: createRaftSettledCheck(config),
    };
  },
};
