/**
 * Raft elections with a clock (Ongaro & Ousterhout 2014, §5.2): three servers, with timeouts and delays in ticks. A run
 * ends when somebody leads. The model leaves out logs and crashes. It also leaves out refusals, because they bring no
 * vote, and servers learn of newer terms from the vote requests.
 */
import { search } from '#simulation/simulator/search.ts';
import type { System } from '#simulation/simulator/system.ts';

export interface SplitVoteOptions {
  /**
   * For each server, after how many ticks it may start an election, and after how many it must. The wait restarts when
   * it grants a vote.
   */
  readonly timeouts: readonly (readonly [least: number, most: number])[];
  /** How many ticks a message may take at most. */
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
  /** How many votes it has as a candidate in its current term, or 0 if it is no candidate. */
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
  readonly losses: number;
}
export type SplitVoteStep =
  | { readonly kind: 'wait'; readonly ticks: number }
  | { readonly kind: 'fire'; readonly server: number }
  | { readonly kind: 'deliver' | 'drop'; readonly message: VoteMessage };

export const SPLIT_VOTE_MAJORITY = 2;

export const findLeaderIndex = ({ servers }: SplitVoteState): number =>
  servers.findIndex(({ votes }) => votes >= SPLIT_VOTE_MAJORITY);
export const newestTerm = ({ servers }: SplitVoteState): number => Math.max(...servers.map(({ term }) => term));

const withoutOld = (servers: readonly Server[], messages: readonly VoteMessage[]): readonly VoteMessage[] =>
  messages.filter(({ kind, to, term }) => {
    const { term: receiverTerm, votedFor, votes } = servers[to] as Server;
    if (receiverTerm !== term) return receiverTerm < term;
    return kind === 'Vote' ? votes > 0 : votedFor === null;
  });

/**
 * How many terms have passed without a leader and can no longer get one: every server has reached them, and no
 * candidate can still win a majority. Returns 0 once somebody leads.
 */
export function countLeaderlessTerms(state: SplitVoteState): number {
  const { servers, messages } = state;
  if (findLeaderIndex(state) >= 0) return 0;
  const lowestTerm = Math.min(...servers.map(({ term }) => term));
  // Messages that could no longer change anything have been removed, so each message counted here can still bring a
  // vote.
  const isOpen = servers.some(
    ({ term, votes }, server) =>
      term === lowestTerm &&
      votes > 0 &&
      votes +
        messages.filter((each) => each.term === lowestTerm && (each.kind === 'Vote' ? each.to : each.from) === server)
          .length >=
        SPLIT_VOTE_MAJORITY,
  );
  return isOpen ? lowestTerm - 1 : lowestTerm;
}

export function splitVote({ timeouts, delay, losses, terms }: SplitVoteOptions): System<SplitVoteState, SplitVoteStep> {
  const timeoutOf = (server: number): readonly [least: number, most: number] => timeouts[server] ?? [1, 1];
  const all = timeouts.map((_, server) => server);

  const stood = (state: SplitVoteState, server: number): SplitVoteState => {
    const term = (state.servers[server]?.term ?? 0) + 1;
    const servers = state.servers.with(server, { term, votedFor: server, votes: 1, waited: 0 });
    const asked = all.filter((to) => to !== server);
    const requests = asked.map((to): VoteMessage => ({ kind: 'RequestVote', from: server, to, term, age: 0 }));
    return { ...state, servers, messages: [...state.messages, ...requests] };
  };
  const delivered = (state: SplitVoteState, { kind, from, to, term }: VoteMessage): SplitVoteState => {
    const own = state.servers[to] as Server;
    if (kind === 'Vote') return { ...state, servers: state.servers.with(to, { ...own, votes: own.votes + 1 }) };
    // Messages that would change nothing are removed, so the receiver is either in an earlier term or has not voted in
    // this one.
    const servers = state.servers.with(to, { term, votedFor: from, votes: 0, waited: 0 });
    return { ...state, servers, messages: [...state.messages, { kind: 'Vote', from: to, to: from, term, age: 0 }] };
  };
  const settled = (state: SplitVoteState): SplitVoteState => ({
    ...state,
    messages: withoutOld(state.servers, state.messages).toSorted((one, other) => (keyOf(one) < keyOf(other) ? -1 : 1)),
  });
  /** How many ticks may pass before something else becomes possible or has to happen. */
  const ticksLeft = ({ servers, messages }: SplitVoteState): number =>
    Math.min(
      ...messages.map(({ age }) => delay - age),
      ...servers.map(({ waited }, server) => {
        const [least, most] = timeoutOf(server);
        return waited < least ? least - waited : most - waited;
      }),
    );

  return {
    init: () => ({
      servers: all.map(() => ({ term: 0, votedFor: null, votes: 0, waited: 0 })),
      messages: [],
      losses,
    }),
    moves: (state) => {
      if (findLeaderIndex(state) >= 0) return [];
      const { servers, messages } = state;
      const ticks = ticksLeft(state);
      const due = all.filter((server) => {
        const { term, waited } = servers[server] as Server;
        return term < terms && waited >= timeoutOf(server)[0];
      });
      return [
        ...(ticks > 0 ? [{ kind: 'wait', ticks } as const] : []),
        ...due.map((server) => ({ kind: 'fire', server }) as const),
        ...messages.map((message) => ({ kind: 'deliver', message }) as const),
        ...(state.losses > 0 ? messages.map((message) => ({ kind: 'drop', message }) as const) : []),
      ];
    },
    apply: (state, step) => {
      if (step.kind === 'fire') return settled(stood(state, step.server));
      if (step.kind === 'wait') {
        return {
          ...state,
          servers: state.servers.map((server) => ({ ...server, waited: server.waited + step.ticks })),
          messages: state.messages.map((message) => ({ ...message, age: message.age + step.ticks })),
        };
      }
      const rest = { ...state, messages: state.messages.filter((each) => keyOf(each) !== keyOf(step.message)) };
      return step.kind === 'drop' ? { ...rest, losses: rest.losses - 1 } : settled(delivered(rest, step.message));
    },
    key: ({ servers, messages, losses: left }) =>
      `${servers.map(({ term, votedFor, votes, waited }) => `${term} ${votedFor} ${votes} ${waited}`).join()};${messages.map(keyOf).join()};${left}`,
  };
}

const keyOf = ({ kind, from, to, term, age }: VoteMessage): string => `${kind} ${term} ${from}>${to} ${age}`;

/** A fixed timeout for each server. The player raises them one tick at a time. */
export type ServerTimeouts = readonly number[];

export const electionTimeouts = (servers: number, least: number, most: number): System<ServerTimeouts, number> => ({
  init: () => new Array<number>(servers).fill(least),
  moves: (timeouts) => timeouts.flatMap((timeout, server) => (timeout < most ? [server] : [])),
  apply: (timeouts, server) => timeouts.with(server, (timeouts[server] ?? 0) + 1),
  key: (timeouts) => timeouts.join(),
});

/**
 * The largest number of terms without a leader that the network can cause through delays alone, with these timeouts.
 * Counting stops at `atMost`.
 */
export function findMaxLeaderlessTerms(timeouts: ServerTimeouts, delay: number, atMost: number): number {
  const ranges = timeouts.map((timeout) => [timeout, timeout] as const);
  let worst = 0;
  const isWorst = (state: SplitVoteState): boolean => {
    worst = Math.max(worst, countLeaderlessTerms(state));
    return worst >= atMost;
  };
  search(splitVote({ timeouts: ranges, delay, losses: 0, terms: atMost + 1 }), isWorst, { limit: 20_000 });
  return worst;
}
