import { formatCount } from '#base/plural.ts';
import { nodeLetter } from '#simulation/simulator/node-letter.ts';
import type { ForbiddenMove, MoveHandle } from '#simulation/simulator/board.ts';
import type { GameEntry, GameDiagramEvent } from './game-entry.ts';
import {
  electionTimeouts,
  countLeaderlessTerms,
  findLeaderIndex,
  SPLIT_VOTE_MAJORITY,
  newestTerm,
  splitVote,
  findMaxLeaderlessTerms,
  type SplitVoteState,
  type SplitVoteOptions,
  type SplitVoteStep,
  type ServerTimeouts,
  type VoteMessage,
} from './split-vote.ts';

const source = 'Ongaro & Ousterhout 2014, §5.2 and §5.6';

const options: SplitVoteOptions = {
  timeouts: [
    [3, 4],
    [3, 4],
    [3, 4],
  ],
  delay: 1,
  losses: 0,
  terms: 4,
};

/** Ticks that are added to the timeouts: to all of them, to each one more than to the one before, and at random. */
const added = { longer: 0, stagger: 0, spread: 0 };

/**
 * Raft elections with a clock, until somebody leads. The player controls the network, and also chooses when each
 * timeout ends.
 */
export const splitVoteGame: GameEntry<SplitVoteState, SplitVoteStep> = {
  id: 'split-vote',
  name: 'Raft’s elections, tick by tick',
  source,
  brokenRules: {},
  options: { ...options, ...added },
  game: (_broken, _size, given) => {
    const { longer, stagger, spread, ...plain } = { ...options, ...added, ...given };
    const chosen: SplitVoteOptions = {
      ...plain,
      timeouts: plain.timeouts.map(([least, most], server) => {
        const more = longer + stagger * server;
        return [least + more, most + more + spread];
      }),
    };
    const { timeouts, delay, losses, terms } = chosen;
    return {
      system: splitVote(chosen),
      nodes: timeouts.map((_, server) => nodeLetter(server)),
      bounds: [
        `${timeouts.length} servers with empty logs`,
        `timeouts of ${timeouts.map(([least, most]) => (least === most ? `${least}` : `${least} to ${most}`)).join(', ')} ticks`,
        `delays of at most ${formatCount(delay, 'tick', 'ticks')}`,
        losses === 0 ? 'no faults' : formatCount(losses, 'lost message', 'lost messages'),
        formatCount(terms, 'term', 'terms'),
        'until somebody leads',
      ],
      describeMove: (_, step) => sentenceOf(step),
      explainMove: (_, step, after) => resultOf(step, after),
      listMoveNames: (step) => [step.kind, ...('server' in step ? [`${step.kind}: ${nodeLetter(step.server)}`] : [])],
      observations: {
        leaderlessTerms: countLeaderlessTerms,
        newestTerm,
        leaders: (state) => (findLeaderIndex(state) < 0 ? 0 : 1),
        /** How many servers are candidates in the newest term. */
        candidates: (state) =>
          state.servers.filter(({ term, votes }) => votes > 0 && term === newestTerm(state)).length,
        /** How long each server has waited, in words. */
        waits: ({ servers }) => servers.map(({ waited }, server) => `${nodeLetter(server)} ${waited}`).join(', '),
      },
      invariants: [],
      board: ({ servers, messages }) => ({
        nodes: servers.map(({ term, votedFor, votes, waited }, server) => ({
          name: nodeLetter(server),
          status: 'up',
          role: roleOf(term, votes),
          troubles: [],
          summary: {
            isInCharge: votes >= SPLIT_VOTE_MAJORITY,
            facts: [
              { name: 'has waited', value: formatCount(waited, 'tick') },
              { name: 'timeout', value: `${[...new Set(timeouts[server])].join(' to ')} ticks` },
              ...voteFacts(votes, votedFor),
            ],
          },
        })),
        messages: messages.map((message) => ({
          key: messageKey(message),
          from: message.from,
          to: message.to,
          kind: message.kind === 'Vote' ? 'answer' : 'question',
          brief: `${message.kind === 'Vote' ? 'yes' : 'vote?'}${message.age < delay ? '' : ' (due)'}`,
          noun: nounOf(message),
        })),
      }),
      handles: (_, step) => [handleOf(step)],
      forbidden: (state) => forbiddenIn(chosen, state),
      draw: (before, step, after) => drawStep(timeouts, before, step, after),
    };
  },
};

function sentenceOf(step: SplitVoteStep): string {
  if (step.kind === 'wait') return step.ticks === 1 ? '1 tick passes' : `${step.ticks} ticks pass`;
  if (step.kind === 'fire') return `${nodeLetter(step.server)}’s election timer runs out`;
  const to = nodeLetter(step.message.to);
  return step.kind === 'drop' ? `${nounOf(step.message)} to ${to} is lost` : `${nounOf(step.message)} reaches ${to}`;
}

function resultOf(step: SplitVoteStep, { servers }: SplitVoteState): string | null {
  if (step.kind === 'fire') {
    return `${nodeLetter(step.server)}’s timer runs out, so it stands for election in term ${servers[step.server]?.term} and gives its vote to itself`;
  }
  if (step.kind !== 'deliver') return null;
  const { kind, term } = step.message;
  const sender = nodeLetter(step.message.from);
  const receiver = nodeLetter(step.message.to);
  return kind === 'RequestVote'
    ? `${receiver} votes for ${sender} and restarts its timer, because it has given no other vote in term ${term}`
    : `${receiver} now leads term ${term}, because with the vote of ${sender} it has ${SPLIT_VOTE_MAJORITY} of ${servers.length}, which is a majority`;
}

const messageKey = ({ kind, from, to, term, age }: VoteMessage): string => `${kind} ${from} ${to} ${term} ${age}`;

const nounOf = ({ kind, from, term }: VoteMessage): string =>
  `${nodeLetter(from)}’s ${kind === 'Vote' ? 'vote' : 'request for a vote'} in term ${term}`;

function handleOf(step: SplitVoteStep): MoveHandle {
  if (step.kind === 'wait') return { on: 'board', verb: sentenceOf(step) };
  if (step.kind === 'fire') return { on: 'node', node: step.server, verb: sentenceOf(step) };
  const key = messageKey(step.message);
  return { on: 'message', key, verb: step.kind === 'drop' ? 'Lose' : 'Deliver', kind: step.kind };
}

function forbiddenIn({ timeouts, terms }: SplitVoteOptions, state: SplitVoteState): readonly ForbiddenMove[] {
  const refused = (step: SplitVoteStep, rule: string): ForbiddenMove => ({ handle: handleOf(step), rule });
  if (findLeaderIndex(state) >= 0) {
    return state.messages.map((message) => refused({ kind: 'deliver', message }, 'The run ends once somebody leads.'));
  }
  return state.servers.flatMap(({ term, waited }, server) => {
    const least = timeouts[server]?.[0] ?? 0;
    if (term >= terms) return refused({ kind: 'fire', server }, `This round ends with term ${terms}.`);
    return waited < least
      ? refused({ kind: 'fire', server }, `This timer runs for at least ${formatCount(least, 'tick', 'ticks')}.`)
      : [];
  });
}

function drawStep(
  timeouts: SplitVoteOptions['timeouts'],
  before: SplitVoteState,
  step: SplitVoteStep,
  after: SplitVoteState,
): readonly GameDiagramEvent[] {
  const local = (node: number, label: string): GameDiagramEvent => ({ kind: 'local', node, label });
  if (step.kind === 'wait') {
    const isDue = ({ servers }: SplitVoteState, server: number): boolean =>
      (servers[server]?.waited ?? 0) >= (timeouts[server]?.[0] ?? 0);
    return timeouts.flatMap((_, server) =>
      isDue(after, server) && !isDue(before, server) ? [local(server, 'timer may fire')] : [],
    );
  }
  if (step.kind === 'fire') return [local(step.server, `stands for term ${after.servers[step.server]?.term ?? 0}`)];
  const { kind, from, to, term } = step.message;
  const label = `${kind}(term ${term})`;
  if (step.kind === 'drop') return [local(from, `${kind} to ${nodeLetter(to)} lost`)];
  const arrival: GameDiagramEvent = { kind: 'message', from, to, label };
  if (kind === 'RequestVote') return [arrival, local(to, `votes for ${nodeLetter(from)}`)];
  return findLeaderIndex(after) === to ? [arrival, local(to, `leads term ${term}`)] : [arrival];
}

function roleOf(term: number, votes: number): string | null {
  if (term === 0) return null;
  if (votes >= SPLIT_VOTE_MAJORITY) return `leader, term ${term}`;
  return votes > 0 ? `candidate, term ${term}` : `term ${term}`;
}

function voteFacts(votes: number, votedFor: number | null): readonly { name: string; value: string }[] {
  return [
    ...(votedFor === null ? [] : [{ name: 'voted for', value: nodeLetter(votedFor) }]),
    ...(votes > 0 ? [{ name: 'votes', value: `${votes}` }] : []),
  ];
}

/** The search stops counting at `most` terms. */
function worstWords(terms: number, most: number): string {
  if (terms === 0) return 'so the first term gets a leader, whatever the network does';
  return `but the network can still keep ${terms < most ? '' : 'at least '}${formatCount(terms, 'term')} without a leader`;
}

const timeoutOptions = { servers: 3, least: 2, most: 6, delay: 1, terms: 3 };

/** The player chooses the timeouts. A search then finds the worst that the network can do with them. */
export const electionTimeoutsGame: GameEntry<ServerTimeouts, number> = {
  id: 'election-timeouts',
  name: 'Raft’s election timeouts',
  source,
  brokenRules: {},
  options: timeoutOptions,
  game: (_broken, _size, given) => {
    const { servers, least, most, delay, terms } = { ...timeoutOptions, ...given };
    const known = new Map<string, number>();
    const worst = (timeouts: ServerTimeouts): number => {
      const key = timeouts.join();
      const found = known.get(key) ?? findMaxLeaderlessTerms(timeouts, delay, terms);
      known.set(key, found);
      return found;
    };
    return {
      system: electionTimeouts(servers, least, most),
      nodes: Array.from({ length: servers }, (_, server) => nodeLetter(server)),
      bounds: [
        `${servers} servers with empty logs`,
        `timeouts of ${least} to ${most} ticks`,
        `delays of at most ${formatCount(delay, 'tick', 'ticks')}`,
        'no faults',
        `${terms} terms`,
      ],
      describeMove: (timeouts, server) => `Raise ${nodeLetter(server)}’s timeout to ${(timeouts[server] ?? 0) + 1}`,
      explainMove: (_, server, after) =>
        `${nodeLetter(server)} now waits ${after[server]} ticks, ${worstWords(worst(after), terms)}`,
      listMoveNames: (server) => ['raise', `raise: ${nodeLetter(server)}`],
      observations: {
        /** The largest number of terms without a leader that the network can cause with these timeouts. */
        worst,
        shortest: (timeouts) => Math.min(...timeouts),
        spread: (timeouts) => Math.max(...timeouts) - Math.min(...timeouts),
        timeouts: (timeouts) => timeouts.map((timeout, server) => `${nodeLetter(server)} ${timeout}`).join(', '),
      },
      invariants: [],
      board: (timeouts) => ({
        nodes: timeouts.map((timeout, server) => ({
          name: nodeLetter(server),
          status: 'up',
          role: null,
          troubles: [],
          summary: { facts: [{ name: 'timeout', value: `${timeout} ticks` }] },
        })),
        messages: [],
      }),
      handles: (timeouts, server) => [
        { on: 'node', node: server, verb: `Raise the timeout to ${(timeouts[server] ?? 0) + 1} ticks` },
      ],
      draw: (_, server, after) => [{ kind: 'local', node: server, label: `timeout ${after[server] ?? 0}` }],
    };
  },
};
