/**
 * Raft elections with a clock (Ongaro & Ousterhout 2014, §5.2): three servers, with timeouts and delays measured in
 * ticks. A run ends when a leader is elected. The model omits logs and crashes. It also omits vote rejections, because
 * they don't add a vote, and servers learn about newer terms from vote requests anyway.
 */
import { search } from '#simulation/simulator/search.ts';
import type { System } from '#simulation/simulator/system.ts';

export interface SplitVoteOptions {
  /**
   * For each server, the number of ticks after which it may start an election, and after which it must. Its timer
   * restarts when it grants a vote.
   */
  readonly timeouts: readonly (readonly [least: number, most: number])[];
  /** The maximum message delay, in ticks. */
  readonly delay: number;
  /** How many messages may be lost. */
  readonly losses: number;
  /** How many terms may begin. */
  readonly terms: number;
}

interface Server {
  readonly term: number;
  /** The server it voted for in its current term. */
  readonly votedFor: number | null;
  /** How many votes it has won in its current term, including its own, or 0 if it isn't standing in that term. */
  readonly votes: number;
  /** Ticks since its timer was last set. */
  readonly waited: number;
}
export interface VoteMessage {
  readonly kind: 'RequestVote' | 'Vote';
  readonly from: number;
  readonly to: number;
  readonly term: number;
  /** How many ticks the message has been in flight. */
  readonly age: number;
}
export interface SplitVoteState {
  readonly servers: readonly Server[];
  readonly messages: readonly VoteMessage[];
  /** How many more messages may be lost. */
  readonly losses: number;
}
export type SplitVoteStep =
  | { readonly kind: 'wait'; readonly ticks: number }
  | { readonly kind: 'fire'; readonly server: number }
  | { readonly kind: 'deliver' | 'drop'; readonly message: VoteMessage };

export const SPLIT_VOTE_MAJORITY = 2;

/** Returns -1 if there's no leader yet. */
export const findLeaderIndex = ({ servers }: SplitVoteState): number =>
  servers.findIndex(({ votes }) => votes >= SPLIT_VOTE_MAJORITY);
export const newestTerm = ({ servers }: SplitVoteState): number => Math.max(...servers.map(({ term }) => term));

/** Removes the messages that can no longer change their receiver's state. */
const removeStaleMessages = (servers: readonly Server[], messages: readonly VoteMessage[]): readonly VoteMessage[] =>
  messages.filter(({ kind, to, term }) => {
    const { term: receiverTerm, votedFor, votes } = servers[to] as Server;
    if (receiverTerm !== term) return receiverTerm < term;
    return kind === 'Vote' ? votes > 0 : votedFor === null;
  });

/**
 * Counts the terms that have passed without a leader and can no longer get one, because every server has reached them
 * and no candidate can still win a majority. Returns 0 once there's a leader.
 */
export function countLeaderlessTerms(state: SplitVoteState): number {
  const { servers, messages } = state;
  if (findLeaderIndex(state) >= 0) return 0;
  const lowestTerm = Math.min(...servers.map(({ term }) => term));
  // Stale messages have already been removed, so each message counted here can still produce a vote.
  const canStillElect = servers.some(
    ({ term, votes }, server) =>
      term === lowestTerm &&
      votes > 0 &&
      votes +
        messages.filter(
          (message) => message.term === lowestTerm && (message.kind === 'Vote' ? message.to : message.from) === server,
        ).length >=
        SPLIT_VOTE_MAJORITY,
  );
  return canStillElect ? lowestTerm - 1 : lowestTerm;
}

export function splitVote({
  timeouts,
  delay: maxDelay,
  losses,
  terms: maxTerm,
}: SplitVoteOptions): System<SplitVoteState, SplitVoteStep> {
  const getTimeoutRange = (server: number): readonly [least: number, most: number] => timeouts[server] ?? [1, 1];
  const serverIds = timeouts.map((_, server) => server);

  const startElection = (state: SplitVoteState, server: number): SplitVoteState => {
    const term = (state.servers[server]?.term ?? 0) + 1;
    const servers = state.servers.with(server, { term, votedFor: server, votes: 1, waited: 0 });
    const peers = serverIds.filter((to) => to !== server);
    const requests = peers.map((to): VoteMessage => ({ kind: 'RequestVote', from: server, to, term, age: 0 }));
    return { ...state, servers, messages: [...state.messages, ...requests] };
  };
  const deliverMessage = (state: SplitVoteState, { kind, from, to, term }: VoteMessage): SplitVoteState => {
    const receiver = state.servers[to] as Server;
    if (kind === 'Vote') {
      return { ...state, servers: state.servers.with(to, { ...receiver, votes: receiver.votes + 1 }) };
    }
    // Stale messages have already been removed, so the receiver is either in an earlier term or hasn't voted in this
    // one.
    const servers = state.servers.with(to, { term, votedFor: from, votes: 0, waited: 0 });
    return { ...state, servers, messages: [...state.messages, { kind: 'Vote', from: to, to: from, term, age: 0 }] };
  };
  /** Removes stale messages and sorts the rest, so that equivalent states get the same key. */
  const normaliseMessages = (state: SplitVoteState): SplitVoteState => ({
    ...state,
    messages: removeStaleMessages(state.servers, state.messages).toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1)),
  });
  /** How many ticks may pass before something else becomes possible or has to happen. */
  const getTicksUntilNextEvent = ({ servers, messages }: SplitVoteState): number =>
    Math.min(
      ...messages.map(({ age }) => maxDelay - age),
      ...servers.map(({ waited }, server) => {
        const [minTimeout, maxTimeout] = getTimeoutRange(server);
        return waited < minTimeout ? minTimeout - waited : maxTimeout - waited;
      }),
    );

  return {
    init: () => ({
      servers: serverIds.map(() => ({ term: 0, votedFor: null, votes: 0, waited: 0 })),
      messages: [],
      losses,
    }),
    moves: (state) => {
      if (findLeaderIndex(state) >= 0) return [];
      const { servers, messages } = state;
      const ticks = getTicksUntilNextEvent(state);
      const timedOutServers = serverIds.filter((server) => {
        const { term, waited } = servers[server] as Server;
        return term < maxTerm && waited >= getTimeoutRange(server)[0];
      });
      return [
        ...(ticks > 0 ? [{ kind: 'wait', ticks } as const] : []),
        ...timedOutServers.map((server) => ({ kind: 'fire', server }) as const),
        ...messages.map((message) => ({ kind: 'deliver', message }) as const),
        ...(state.losses > 0 ? messages.map((message) => ({ kind: 'drop', message }) as const) : []),
      ];
    },
    apply: (state, step) => {
      if (step.kind === 'fire') return normaliseMessages(startElection(state, step.server));
      if (step.kind === 'wait') {
        return {
          ...state,
          servers: state.servers.map((server) => ({ ...server, waited: server.waited + step.ticks })),
          messages: state.messages.map((message) => ({ ...message, age: message.age + step.ticks })),
        };
      }
      const withoutMessage = {
        ...state,
        messages: state.messages.filter((message) => keyOf(message) !== keyOf(step.message)),
      };
      return step.kind === 'drop'
        ? { ...withoutMessage, losses: withoutMessage.losses - 1 }
        : normaliseMessages(deliverMessage(withoutMessage, step.message));
    },
    key: ({ servers, messages, losses: lossesLeft }) =>
      `${servers.map(({ term, votedFor, votes, waited }) => `${term} ${votedFor} ${votes} ${waited}`).join()};${messages.map(keyOf).join()};${lossesLeft}`,
  };
}

const keyOf = ({ kind, from, to, term, age }: VoteMessage): string => `${kind} ${term} ${from}>${to} ${age}`;

/** A fixed timeout for each server. The player raises them one tick at a time. */
export type ServerTimeouts = readonly number[];

export const electionTimeouts = (
  serverCount: number,
  minTimeout: number,
  maxTimeout: number,
): System<ServerTimeouts, number> => ({
  init: () => new Array<number>(serverCount).fill(minTimeout),
  moves: (timeouts) => timeouts.flatMap((timeout, server) => (timeout < maxTimeout ? [server] : [])),
  apply: (timeouts, server) => timeouts.with(server, (timeouts[server] ?? 0) + 1),
  key: (timeouts) => timeouts.join(),
});

/**
 * Finds the largest number of leaderless terms that the network can cause with these timeouts, using delays alone. The
 * search stops at `maxTerms`, or after 20,000 states.
 */
export function findMaxLeaderlessTerms(timeouts: ServerTimeouts, delay: number, maxTerms: number): number {
  const ranges = timeouts.map((timeout) => [timeout, timeout] as const);
  let maxLeaderlessTerms = 0;
  // The search's goal test doubles as a visitor that records the maximum.
  const hasReachedLimit = (state: SplitVoteState): boolean => {
    maxLeaderlessTerms = Math.max(maxLeaderlessTerms, countLeaderlessTerms(state));
    return maxLeaderlessTerms >= maxTerms;
  };
  search(splitVote({ timeouts: ranges, delay, losses: 0, terms: maxTerms + 1 }), hasReachedLimit, { limit: 20_000 });
  return maxLeaderlessTerms;
}
