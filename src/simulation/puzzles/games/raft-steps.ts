/**
 * A coarse-grained model of Raft, where winning an election, appending an entry, replicating an entry and committing
 * are one step each (Ongaro & Ousterhout 2014, §5.4.2 and figure 8). It omits messages, as well as votes that don't win
 * an election. Crashes are omitted too, because a leader that takes no steps is effectively down. Unlike the
 * message-level model, it's small enough to search every possible log.
 */
import type { System } from '#simulation/simulator/system.ts';

export interface RaftStepsOptions {
  /** The number of servers, at most 9. */
  readonly servers: number;
  /** How many terms may begin, at most 9. */
  readonly terms: number;
  /** How many entries a log may hold. */
  readonly entries: number;
  /** The state to start from. If absent, all logs are empty. */
  readonly start?: RaftStepsState;
  /** The rule to switch off. */
  readonly broken?: 'commitsOldTerms' | 'noLogCheckOnVotes' | undefined;
}

/**
 * `leader` is the server that takes the step. An election's `voters` include the leader itself, and `follower` is the
 * server that receives the replicated entry.
 */
export type RaftStep =
  | { readonly action: 'elect'; readonly leader: number; readonly voters: readonly number[] }
  | { readonly action: 'append' | 'commit'; readonly leader: number }
  | { readonly action: 'replicate'; readonly leader: number; readonly follower: number };

export interface RaftStepsState {
  /** Each server's current term. */
  readonly terms: readonly number[];
  /** Whether each server believes that it leads its term. */
  readonly leads: readonly boolean[];
  /**
   * Each server's log, with one digit per entry that gives the entry's term. An index and a term are enough to identify
   * an entry (the Log Matching property).
   */
  readonly logs: readonly string[];
  /** The longest log that a leader has declared committed. It stops changing once `disagreed` is set. */
  readonly committed: string;
  /** Whether another leader has declared a different log committed. */
  readonly disagreed: boolean;
}

/** Returns an entry's term, or 0 if there's no such entry. */
const termAt = (log: string, index: number): number => Number(log[index] ?? 0);
const lastTerm = (log: string): number => termAt(log, log.length - 1);

/** §5.4.1: a log is up to date if its last term is later, or if the last terms are equal and it is at least as long. */
const isUpToDate = (log: string, otherLog: string): boolean =>
  lastTerm(log) > lastTerm(otherLog) || (lastTerm(log) === lastTerm(otherLog) && log.length >= otherLog.length);

const commonPrefixLength = (a: string, b: string): number => {
  let length = 0;
  while (length < a.length && length < b.length && a[length] === b[length]) length++;
  return length;
};

/** Whether the follower lacks an entry that the leader has. If not, the leader can only tell it the current term. */
export const isFollowerMissingEntry = ({ logs }: RaftStepsState, leader: number, follower: number): boolean => {
  const log = logs[leader] ?? '';
  return commonPrefixLength(logs[follower] ?? '', log) < log.length;
};

export function raftSteps({
  servers: serverCount,
  terms: maxTerm,
  entries: maxLogLength,
  start,
  broken,
}: RaftStepsOptions): System<RaftStepsState, RaftStep> {
  const quorumSize = Math.floor(serverCount / 2) + 1;
  const serverIds = Array.from({ length: serverCount }, (_, server) => server);
  const quorums = listSubsets(serverIds, quorumSize);

  const getNextTerm = ({ terms }: RaftStepsState, voters: readonly number[]): number =>
    1 + Math.max(...voters.map((voter) => terms[voter] ?? 0));
  const canWin = ({ logs }: RaftStepsState, leader: number, voters: readonly number[]): boolean =>
    broken === 'noLogCheckOnVotes' || voters.every((voter) => isUpToDate(logs[leader] ?? '', logs[voter] ?? ''));

  /**
   * Returns the longest prefix of the leader's log that it may declare committed, or `''` if there's none. A majority
   * of servers must be in the leader's term and hold that prefix. Its last entry must be from that term too, unless the
   * rule is broken.
   */
  const findCommittablePrefix = ({ terms, logs }: RaftStepsState, leader: number): string => {
    const log = logs[leader] ?? '';
    const term = terms[leader];
    for (let length = log.length; length > 0; length--) {
      const passesTermCheck = termAt(log, length - 1) === term || broken === 'commitsOldTerms';
      const holders = serverIds.filter(
        (server) => terms[server] === term && commonPrefixLength(logs[server] ?? '', log) >= length,
      );
      if (passesTermCheck && holders.length >= quorumSize) return log.slice(0, length);
    }
    return '';
  };

  return {
    init: () =>
      start ?? {
        terms: serverIds.map(() => 0),
        leads: serverIds.map(() => false),
        logs: serverIds.map(() => ''),
        committed: '',
        disagreed: false,
      },
    key: ({ terms, leads, logs, committed, disagreed }) => {
      let key = '';
      for (const server of serverIds) key += `${terms[server]}${leads[server] ? '!' : ''}${logs[server]},`;
      // Terms and entries are always one digit each, so the key is unambiguous: the first digit is the server's term,
      // and the rest is its log.
      return disagreed ? `${key}${committed}?` : key + committed;
    },
    moves: (state) => {
      const steps: RaftStep[] = [];
      for (const leader of serverIds) {
        for (const voters of quorums) {
          if (voters.includes(leader) && getNextTerm(state, voters) <= maxTerm && canWin(state, leader, voters)) {
            steps.push({ action: 'elect', leader, voters });
          }
        }
        if (!state.leads[leader]) continue;
        const log = state.logs[leader] ?? '';
        const term = state.terms[leader] ?? 0;
        if (log.length < maxLogLength) steps.push({ action: 'append', leader });
        for (const follower of serverIds) {
          const isBehind = (state.terms[follower] ?? 0) < term || isFollowerMissingEntry(state, leader, follower);
          if (follower !== leader && isBehind && (state.terms[follower] ?? 0) <= term) {
            steps.push({ action: 'replicate', leader, follower });
          }
        }
        const committablePrefix = findCommittablePrefix(state, leader);
        // Only offer a commit that adds to the committed log or conflicts with it.
        if (!state.committed.startsWith(committablePrefix)) steps.push({ action: 'commit', leader });
      }
      return steps;
    },
    apply: (state, step) => {
      const { leader } = step;
      const log = state.logs[leader] ?? '';
      const term = state.terms[leader] ?? 0;
      switch (step.action) {
        case 'elect': {
          const newTerm = getNextTerm(state, step.voters);
          const terms = state.terms.map((currentTerm, server) =>
            step.voters.includes(server) ? newTerm : currentTerm,
          );
          const leads = state.leads.map((wasLeader, server) =>
            server === leader ? true : wasLeader && !step.voters.includes(server),
          );
          return { ...state, terms, leads };
        }
        case 'append':
          return { ...state, logs: state.logs.with(leader, log + String(term)) };
        case 'replicate': {
          const { follower } = step;
          const followerLog = state.logs[follower] ?? '';
          const matchLength = commonPrefixLength(followerLog, log);
          // Copy the first missing entry, if there is one. It replaces a conflicting entry and everything after it
          // (figure 2).
          const newFollowerLog = matchLength === log.length ? followerLog : log.slice(0, matchLength + 1);
          return {
            ...state,
            terms: state.terms.with(follower, term),
            leads: state.leads.with(follower, false),
            logs: state.logs.with(follower, newFollowerLog),
          };
        }
        case 'commit': {
          const committablePrefix = findCommittablePrefix(state, leader);
          const disagreed = state.disagreed || !committablePrefix.startsWith(state.committed);
          return { ...state, committed: disagreed ? state.committed : committablePrefix, disagreed };
        }
      }
    },
  };
}

function listSubsets(values: readonly number[], size: number): readonly (readonly number[])[] {
  if (size === 0) return [[]];
  return values.flatMap((value, index) =>
    listSubsets(values.slice(index + 1), size - 1).map((rest) => [value, ...rest]),
  );
}

/** Figure 8 (a): S1 leads term 2, and has copied that term's entry only to S2. */
export const figure8State: RaftStepsState = {
  terms: [2, 2, 2, 1, 1],
  leads: [true, false, false, false, false],
  logs: ['12', '12', '1', '1', '1'],
  committed: '1',
  disagreed: false,
};

/** A violation of Leader Completeness: the newest leader lacks an entry that was declared committed. */
export const isLeaderMissingCommittedEntry = ({ terms, leads, logs, committed }: RaftStepsState): boolean => {
  const newestLeaderTerm = Math.max(...terms.map((term, server) => (leads[server] ? term : 0)));
  return (
    newestLeaderTerm > 0 &&
    !(logs[terms.findIndex((term, server) => leads[server] && term === newestLeaderTerm)] ?? '').startsWith(committed)
  );
};

/** Whether an entry that was declared committed is no longer on a majority of servers, as in figure 8 (d). */
export const hasErasedCommittedEntry = ({ logs, committed }: RaftStepsState): boolean =>
  2 * logs.filter((log) => log.startsWith(committed)).length <= logs.length;

/** A violation of State Machine Safety: two leaders have declared different entries committed at the same index. */
export const hasConflictingCommits = ({ disagreed }: RaftStepsState): boolean => disagreed;
