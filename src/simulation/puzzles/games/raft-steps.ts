/**
 * Raft in large steps: winning an election, appending an entry, copying an entry and committing are one step each
 * (Ongaro & Ousterhout 2014, §5.4.2 and figure 8). The model leaves out messages, votes that do not win an election,
 * and crashes, because a leader that takes no steps is as good as down. It is small enough to search all logs, which
 * the version with single messages is not.
 */
import type { System } from '#simulation/simulator/system.ts';

export interface RaftStepsOptions {
  /** At most 9. */
  readonly servers: number;
  /** The limits: how many terms may begin (at most 9), and how many entries a log may hold. */
  readonly terms: number;
  readonly entries: number;
  /** The state to start from. If absent, all logs are empty. */
  readonly start?: RaftStepsState;
  /** The rule to switch off. */
  readonly broken?: 'commitsOldTerms' | 'noLogCheckOnVotes' | undefined;
}

/**
 * `leader` takes the step. An election lists the servers that vote for the leader, including itself, and a copy names
 * the follower that receives the entry.
 */
export type RaftStep =
  | { readonly action: 'elect'; readonly leader: number; readonly voters: readonly number[] }
  | { readonly action: 'append' | 'commit'; readonly leader: number }
  | { readonly action: 'replicate'; readonly leader: number; readonly follower: number };

export interface RaftStepsState {
  readonly terms: readonly number[];
  /** Whether each server believes that it leads its term. */
  readonly leads: readonly boolean[];
  /**
   * Each server's log, with one digit per entry that gives the entry's term. Index and term identify an entry (Log
   * Matching).
   */
  readonly logs: readonly string[];
  /** The longest log that a leader has declared committed. */
  readonly committed: string;
  /** Whether another leader has declared a different log committed. */
  readonly disagreed: boolean;
}

/** The term of an entry, or 0 if there is no such entry. */
const termAt = (log: string, index: number): number => Number(log[index] ?? 0);
const lastTerm = (log: string): number => termAt(log, log.length - 1);

/** §5.4.1: a log is up to date if its last term is later, or if the last terms are equal and it is at least as long. */
const isUpToDate = (log: string, other: string): boolean =>
  lastTerm(log) > lastTerm(other) || (lastTerm(log) === lastTerm(other) && log.length >= other.length);

const commonLength = (one: string, other: string): number => {
  let length = 0;
  while (length < one.length && length < other.length && one[length] === other[length]) length++;
  return length;
};

/** Whether the follower lacks an entry that the leader has. If not, the leader can only tell it the current term. */
export const isFollowerMissingEntry = ({ logs }: RaftStepsState, leader: number, follower: number): boolean => {
  const log = logs[leader] ?? '';
  return commonLength(logs[follower] ?? '', log) < log.length;
};

export function raftSteps({
  servers,
  terms: maxTerm,
  entries,
  start,
  broken,
}: RaftStepsOptions): System<RaftStepsState, RaftStep> {
  const quorum = Math.floor(servers / 2) + 1;
  const all = Array.from({ length: servers }, (_, self) => self);
  const quorums = subsets(all, quorum);

  const nextTerm = ({ terms }: RaftStepsState, voters: readonly number[]): number =>
    1 + Math.max(...voters.map((voter) => terms[voter] ?? 0));
  const canWin = ({ logs }: RaftStepsState, leader: number, voters: readonly number[]): boolean =>
    broken === 'noLogCheckOnVotes' || voters.every((voter) => isUpToDate(logs[leader] ?? '', logs[voter] ?? ''));

  /**
   * The part of its log that the leader may declare committed: a majority in its term holds it, and its last entry is
   * from the leader's own term.
   */
  const committable = ({ terms, logs }: RaftStepsState, leader: number): string => {
    const log = logs[leader] ?? '';
    const term = terms[leader];
    for (let length = log.length; length > 0; length--) {
      const isOwn = termAt(log, length - 1) === term || broken === 'commitsOldTerms';
      const holders = all.filter((self) => terms[self] === term && commonLength(logs[self] ?? '', log) >= length);
      if (isOwn && holders.length >= quorum) return log.slice(0, length);
    }
    return '';
  };

  return {
    init: () =>
      start ?? {
        terms: all.map(() => 0),
        leads: all.map(() => false),
        logs: all.map(() => ''),
        committed: '',
        disagreed: false,
      },
    key: ({ terms, leads, logs, committed, disagreed }) => {
      let key = '';
      for (const self of all) key += `${terms[self]}${leads[self] ? '!' : ''}${logs[self]},`;
      // A term always has one digit, and so does each entry. So the first digit is the server's term, and the rest is
      // its log.
      return disagreed ? `${key}${committed}?` : key + committed;
    },
    moves: (state) => {
      const steps: RaftStep[] = [];
      for (const leader of all) {
        for (const voters of quorums) {
          if (voters.includes(leader) && nextTerm(state, voters) <= maxTerm && canWin(state, leader, voters)) {
            steps.push({ action: 'elect', leader, voters });
          }
        }
        if (!state.leads[leader]) continue;
        const log = state.logs[leader] ?? '';
        const term = state.terms[leader] ?? 0;
        if (log.length < entries) steps.push({ action: 'append', leader });
        for (const follower of all) {
          const isBehind = (state.terms[follower] ?? 0) < term || isFollowerMissingEntry(state, leader, follower);
          if (follower !== leader && isBehind && (state.terms[follower] ?? 0) <= term) {
            steps.push({ action: 'replicate', leader, follower });
          }
        }
        const said = committable(state, leader);
        if (!state.committed.startsWith(said)) steps.push({ action: 'commit', leader });
      }
      return steps;
    },
    apply: (state, step) => {
      const { leader } = step;
      const log = state.logs[leader] ?? '';
      const term = state.terms[leader] ?? 0;
      switch (step.action) {
        case 'elect': {
          const won = nextTerm(state, step.voters);
          const terms = state.terms.map((own, self) => (step.voters.includes(self) ? won : own));
          const leads = state.leads.map((own, self) => (self === leader ? true : own && !step.voters.includes(self)));
          return { ...state, terms, leads };
        }
        case 'append':
          return { ...state, logs: state.logs.with(leader, log + String(term)) };
        case 'replicate': {
          const { follower } = step;
          const own = state.logs[follower] ?? '';
          const agreed = commonLength(own, log);
          // Copy the first missing entry, if there is one. It replaces a conflicting entry and everything after it
          // (figure 2).
          const copied = agreed === log.length ? own : log.slice(0, agreed + 1);
          return {
            ...state,
            terms: state.terms.with(follower, term),
            leads: state.leads.with(follower, false),
            logs: state.logs.with(follower, copied),
          };
        }
        case 'commit': {
          const said = committable(state, leader);
          const disagreed = state.disagreed || !said.startsWith(state.committed);
          return { ...state, committed: disagreed ? state.committed : said, disagreed };
        }
      }
    },
  };
}

function subsets(values: readonly number[], size: number): readonly (readonly number[])[] {
  if (size === 0) return [[]];
  return values.flatMap((value, index) => subsets(values.slice(index + 1), size - 1).map((rest) => [value, ...rest]));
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
  const newest = Math.max(...terms.map((term, self) => (leads[self] ? term : 0)));
  return (
    newest > 0 && !(logs[terms.findIndex((term, self) => leads[self] && term === newest)] ?? '').startsWith(committed)
  );
};

/** Whether an entry that was declared committed is no longer on a majority of servers, as in figure 8 (d). */
export const hasErasedCommittedEntry = ({ logs, committed }: RaftStepsState): boolean =>
  2 * logs.filter((log) => log.startsWith(committed)).length <= logs.length;

/** A violation of State Machine Safety: two leaders have declared different entries committed at the same index. */
export const hasConflictingCommits = ({ disagreed }: RaftStepsState): boolean => disagreed;
