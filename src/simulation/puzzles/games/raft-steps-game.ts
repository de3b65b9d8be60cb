import { unreachable } from '#base/assert.ts';
import type { SummaryCell } from '#simulation/simulator/node-summary.ts';
import type { GameEntry, GameDiagramEvent } from './game-entry.ts';
import {
  figure8State,
  hasConflictingCommits,
  hasErasedCommittedEntry,
  isFollowerMissingEntry,
  isLeaderMissingCommittedEntry,
  raftSteps,
  type RaftStep,
  type RaftStepsOptions,
  type RaftStepsState,
} from './raft-steps.ts';
import { createForbiddenStepFinder } from './raft-steps-forbidden.ts';

const name = (server: number): string => `S${server + 1}`;
const list = (servers: readonly number[]): string =>
  `${servers.slice(0, -1).map(name).join(', ')} and ${name(servers.at(-1) ?? 0)}`;

/**
 * The limits of the system. With `fromFigure8`, it starts in the situation of figure 8 (a), with five servers and the
 * logs that two terms have left behind.
 */
const options = { servers: 3, terms: 4, entries: 2, fromFigure8: false };

/** Raft's logs, where each election, each copied entry and each commit is a single step. */
export const raftStepsGame: GameEntry<RaftStepsState, RaftStep> = {
  id: 'raft-steps',
  name: 'Raft’s logs, step by step',
  source: 'Ongaro & Ousterhout 2014, §5.4.2 and figure 8',
  brokenRules: {
    commitsOldTerms: 'A leader calls an entry of an earlier term committed once a majority holds it.',
    noLogCheckOnVotes: 'A server votes for a candidate whose log lacks entries that it has.',
  },
  options,
  game: (broken, _size, given) => {
    const { terms, entries, fromFigure8, ...chosen } = { ...options, ...given };
    const servers = fromFigure8 ? figure8State.terms.length : chosen.servers;
    const rule = broken as RaftStepsOptions['broken'];
    const refused = createForbiddenStepFinder({ servers, terms, entries, broken: rule });
    return {
      system: raftSteps({ servers, terms, entries, broken: rule, ...(fromFigure8 && { start: figure8State }) }),
      nodes: Array.from({ length: servers }, (_, server) => name(server)),
      bounds: [`${servers} servers`, `${terms} terms`, `logs of at most ${entries} entries`, 'no vote is lost'],
      describeMove: sentenceOf,
      explainMove: (before, step, after) => resultOf(before, step, after, rule),
      listMoveNames: (step) => [step.action, `${step.action}: ${name(step.leader)}`],
      observations: {
        hasErasedCommitted: hasErasedCommittedEntry,
        hasDisagreed: hasConflictingCommits,
        leadsWithoutCommitted: isLeaderMissingCommittedEntry,
        entriesCommitted: ({ committed }) => committed.length,
        leaders: ({ leads }) => leads.filter(Boolean).length,
        newestTerm: (state) => Math.max(...state.terms),
      },
      invariants: [],
      board: (state) => ({
        notes: notesOf(state.logs, state.committed),
        comparesLogs: true,
        nodes: state.logs.map((_, server) => ({
          name: name(server),
          status: 'up',
          role: `${state.leads[server] ? 'leads ' : ''}term ${state.terms[server] ?? 0}`,
          troubles: [],
          summary: {
            isInCharge: state.leads[server] === true,
            row: { name: 'log', isOnDisk: true, cells: cellsOf(state, server) },
          },
        })),
        messages: [],
      }),
      handles: (state, step) => [{ on: 'node', node: step.leader, verb: verbOf(state, step) }],
      forbidden: (state) =>
        refused(state).map(({ step, rule: why }) => ({
          handle: { on: 'node', node: step.leader, verb: verbOf(state, step) },
          rule: why,
        })),
      draw: drawStep,
    };
  },
};

/** When a committed entry is erased, the follower that has just lost it ends its log with the leader's entry. */
function cellsOf(state: RaftStepsState, server: number): readonly SummaryCell[] {
  const { leads, logs, committed } = state;
  const log = logs[server] ?? '';
  const hasLostEntry = hasErasedCommittedEntry(state) && !leads[server] && log.length <= committed.length;
  return Array.from(log, (term, index): SummaryCell => {
    const cell = { text: `term ${term}`, term: Number(term) };
    if (committed.startsWith(log.slice(0, index + 1))) return { ...cell, mark: 'committed' };
    return hasLostEntry && index === log.length - 1 ? { ...cell, mark: 'overwriting' } : cell;
  });
}

/** Once an entry is overwritten, no log shows any more that it was declared committed. */
function notesOf(logs: readonly string[], committed: string): readonly string[] {
  if (committed === '') return [];
  const holders = logs.flatMap((log, server) => (log.startsWith(committed) ? [name(server)] : []));
  const where = holders.length === 1 ? `only on ${holders[0]}` : `on ${holders.length} of ${logs.length} servers`;
  return [`committed entry ${committed.length}, of term ${committed.at(-1)}, is ${where}`];
}

function sentenceOf(state: RaftStepsState, step: RaftStep): string {
  switch (step.action) {
    case 'elect':
      return `${name(step.leader)} wins an election with the votes of ${list(step.voters)}`;
    case 'append':
      return `${name(step.leader)} appends a new entry to its log`;
    case 'replicate':
      return isFollowerMissingEntry(state, step.leader, step.follower)
        ? `${name(step.leader)} copies an entry to ${name(step.follower)}`
        : `${name(step.leader)} tells ${name(step.follower)} about its term`;
    case 'commit':
      return `${name(step.leader)} declares its log committed`;
    default:
      return unreachable(step);
  }
}

function resultOf(
  before: RaftStepsState,
  step: RaftStep,
  after: RaftStepsState,
  broken: RaftStepsOptions['broken'],
): string {
  const leader = name(step.leader);
  const term = after.terms[step.leader] ?? 0;
  switch (step.action) {
    case 'elect': {
      const reason = broken === 'noLogCheckOnVotes' ? 'no voter looks at its log' : 'no voter has a newer log';
      return `${leader} wins term ${term} with the votes of ${list(step.voters)}, because ${reason}`;
    }
    case 'append':
      return `${leader} appends an entry of term ${term} to its own log, because it believes that it leads that term`;
    case 'replicate': {
      const follower = name(step.follower);
      if (!isFollowerMissingEntry(before, step.leader, step.follower)) {
        return `${follower} moves on to term ${term}, because it hears from ${leader}, the leader of that term`;
      }
      const earlier = before.logs[step.follower] ?? '';
      const now = after.logs[step.follower] ?? '';
      const entry = `${leader}’s entry of term ${now.at(-1)}`;
      return now.startsWith(earlier)
        ? `${follower} stores ${entry}, because ${leader} leads the newest term that ${follower} knows`
        : `${follower} replaces its entry of term ${earlier[now.length - 1]} with ${entry}, because the leader’s log always wins`;
    }
    case 'commit': {
      const declares = `${leader} declares its log committed`;
      if (after.disagreed && !before.disagreed) {
        return `${declares}, although another leader has committed a different one`;
      }
      const last = Number(after.committed.at(-1));
      const upTo = `${leader} commits up to the entry in position ${after.committed.length}, because a majority has it`;
      return last === term
        ? `${upTo} and it is from ${leader}’s own term`
        : `${upTo}, although it is from the earlier term ${last}`;
    }
    default:
      return unreachable(step);
  }
}

/** The words on a button, which are short and begin differently for each kind of step. */
function verbOf(state: RaftStepsState, step: RaftStep): string {
  switch (step.action) {
    case 'elect': {
      const term = 1 + Math.max(...step.voters.map((voter) => state.terms[voter] ?? 0));
      const others = step.voters.filter((voter) => voter !== step.leader).map(name);
      return `Win term ${term} with ${others.join(', ')}${others.length === 1 ? '’s vote' : ' as voters'}`;
    }
    case 'append':
      return 'Append an entry';
    case 'replicate':
      return isFollowerMissingEntry(state, step.leader, step.follower)
        ? `Copy entry to ${name(step.follower)}`
        : `Tell ${name(step.follower)} the term`;
    case 'commit':
      return 'Commit';
    default:
      return unreachable(step);
  }
}

function drawStep(before: RaftStepsState, step: RaftStep, after: RaftStepsState): readonly GameDiagramEvent[] {
  const { leader } = step;
  const log = (server: number): string => `log ${after.logs[server] ?? ''}`;
  const term = `term ${after.terms[leader] ?? 0}`;
  switch (step.action) {
    case 'elect':
      return [{ kind: 'local', node: leader, label: `leads ${term}` }];
    case 'append':
      return [{ kind: 'local', node: leader, label: log(leader) }];
    case 'replicate': {
      const { follower } = step;
      const isEntry = isFollowerMissingEntry(before, leader, follower);
      return [
        { kind: 'message', from: leader, to: follower, label: isEntry ? 'entry' : term },
        { kind: 'local', node: follower, label: isEntry ? log(follower) : `in ${term}` },
      ];
    }
    case 'commit':
      return [{ kind: 'local', node: leader, label: `committed ${after.committed}` }];
    default:
      return unreachable(step);
  }
}
