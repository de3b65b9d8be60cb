/**
 * Presents the model in `raft-steps.ts` as a game. Every log, including `committed`, is a string with one digit per
 * entry, which gives the entry's term.
 */
import { formatList } from '#base/format-list.ts';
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

const getServerName = (server: number): string => `S${server + 1}`;
const formatServerList = (servers: readonly number[]): string => formatList(servers.map(getServerName));

/**
 * `terms` is the highest term allowed, and `entries` is the maximum log length. `fromFigure8` starts from the Raft
 * paper's figure 8 (a), which has five servers, so it overrides `servers`.
 */
const defaultOptions = { servers: 3, terms: 4, entries: 2, fromFigure8: false };

/** Raft's log replication, where each election, each replicated entry and each commit is a single step. */
export const raftStepsGame: GameEntry<RaftStepsState, RaftStep> = {
  id: 'raft-steps',
  name: 'Raft’s logs, step by step',
  source: 'Ongaro & Ousterhout 2014, §5.4.2 and figure 8',
  brokenRules: {
    commitsOldTerms: 'A leader calls an entry of an earlier term committed once a majority holds it.',
    noLogCheckOnVotes: 'A server votes for a candidate whose log lacks entries that it has.',
  },
  options: defaultOptions,
  game: (brokenRuleId, _size, overrides) => {
    const { terms: maxTerm, entries: maxLogLength, fromFigure8, ...otherOptions } = { ...defaultOptions, ...overrides };
    const serverCount = fromFigure8 ? figure8State.terms.length : otherOptions.servers;
    const brokenRule = brokenRuleId as RaftStepsOptions['broken'];
    const findForbiddenSteps = createForbiddenStepFinder({
      servers: serverCount,
      terms: maxTerm,
      entries: maxLogLength,
      broken: brokenRule,
    });
    return {
      system: raftSteps({
        servers: serverCount,
        terms: maxTerm,
        entries: maxLogLength,
        broken: brokenRule,
        ...(fromFigure8 && { start: figure8State }),
      }),
      nodes: Array.from({ length: serverCount }, (_, server) => getServerName(server)),
      bounds: [
        `${serverCount} servers`,
        `${maxTerm} terms`,
        `logs of at most ${maxLogLength} entries`,
        'no vote is lost',
      ],
      describeMove: describeStep,
      explainMove: (before, step, after) => explainStep(before, step, after, brokenRule),
      listMoveNames: (step) => [step.action, `${step.action}: ${getServerName(step.leader)}`],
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
        notes: buildNotes(state.logs, state.committed),
        comparesLogs: true,
        nodes: state.logs.map((_, server) => ({
          name: getServerName(server),
          status: 'up',
          role: `${state.leads[server] ? 'leads ' : ''}term ${state.terms[server] ?? 0}`,
          troubles: [],
          summary: {
            isInCharge: state.leads[server] === true,
            row: { name: 'log', isOnDisk: true, cells: buildLogCells(state, server) },
          },
        })),
        messages: [],
      }),
      listMoveHandles: (state, step) => [{ on: 'node', node: step.leader, verb: getButtonLabel(state, step) }],
      forbidden: (state) =>
        findForbiddenSteps(state).map(({ step, rule }) => ({
          handle: { on: 'node', node: step.leader, verb: getButtonLabel(state, step) },
          rule,
        })),
      draw: drawStep,
    };
  },
};

/**
 * Builds the cells of a server's log, and marks those that match the committed log. Once a committed entry is no longer
 * on a majority, it also marks the entry that may have replaced it as `overwriting`: the last one in a non-leader's log
 * that differs from the committed log and is no longer than it.
 */
function buildLogCells(state: RaftStepsState, server: number): readonly SummaryCell[] {
  const { leads, logs, committed } = state;
  const log = logs[server] ?? '';
  const mayHaveLostEntry = hasErasedCommittedEntry(state) && !leads[server] && log.length <= committed.length;
  return Array.from(log, (term, index): SummaryCell => {
    const cell = { text: `term ${term}`, term: Number(term) };
    if (committed.startsWith(log.slice(0, index + 1))) return { ...cell, mark: 'committed' };
    return mayHaveLostEntry && index === log.length - 1 ? { ...cell, mark: 'overwriting' } : cell;
  });
}

/**
 * Says which servers still store the last committed entry. The logs alone can't show that it was committed once it has
 * been overwritten.
 */
function buildNotes(logs: readonly string[], committed: string): readonly string[] {
  if (committed === '') return [];
  const holders = logs.flatMap((log, server) => (log.startsWith(committed) ? [getServerName(server)] : []));
  const location = holders.length === 1 ? `only on ${holders[0]}` : `on ${holders.length} of ${logs.length} servers`;
  return [`committed entry ${committed.length}, of term ${committed.at(-1)}, is ${location}`];
}

function describeStep(state: RaftStepsState, step: RaftStep): string {
  switch (step.action) {
    case 'elect':
      return `${getServerName(step.leader)} wins an election with the votes of ${formatServerList(step.voters)}`;
    case 'append':
      return `${getServerName(step.leader)} appends a new entry to its log`;
    case 'replicate':
      return isFollowerMissingEntry(state, step.leader, step.follower)
        ? `${getServerName(step.leader)} copies an entry to ${getServerName(step.follower)}`
        : `${getServerName(step.leader)} tells ${getServerName(step.follower)} about its term`;
    case 'commit':
      return `${getServerName(step.leader)} declares its log committed`;
    default:
      return unreachable(step);
  }
}

function explainStep(
  before: RaftStepsState,
  step: RaftStep,
  after: RaftStepsState,
  brokenRule: RaftStepsOptions['broken'],
): string {
  const leader = getServerName(step.leader);
  const term = after.terms[step.leader] ?? 0;
  switch (step.action) {
    case 'elect': {
      const reason = brokenRule === 'noLogCheckOnVotes' ? 'no voter looks at its log' : 'no voter has a newer log';
      return `${leader} wins term ${term} with the votes of ${formatServerList(step.voters)}, because ${reason}`;
    }
    case 'append':
      return `${leader} appends an entry of term ${term} to its own log, because it believes that it leads that term`;
    case 'replicate': {
      const follower = getServerName(step.follower);
      if (!isFollowerMissingEntry(before, step.leader, step.follower)) {
        return `${follower} moves on to term ${term}, because it hears from ${leader}, the leader of that term`;
      }
      const logBefore = before.logs[step.follower] ?? '';
      const logAfter = after.logs[step.follower] ?? '';
      const entryText = `${leader}’s entry of term ${logAfter.at(-1)}`;
      return logAfter.startsWith(logBefore)
        ? `${follower} stores ${entryText}, because ${leader} leads the newest term that ${follower} knows`
        : `${follower} replaces its entry of term ${logBefore[logAfter.length - 1]} with ${entryText}, because the leader’s log always wins`;
    }
    case 'commit': {
      const declarationText = `${leader} declares its log committed`;
      if (after.disagreed && !before.disagreed) {
        return `${declarationText}, although another leader has committed a different one`;
      }
      const lastEntryTerm = Number(after.committed.at(-1));
      const commitText = `${leader} commits up to the entry in position ${after.committed.length}, because a majority has it`;
      return lastEntryTerm === term
        ? `${commitText} and it is from ${leader}’s own term`
        : `${commitText}, although it is from the earlier term ${lastEntryTerm}`;
    }
    default:
      return unreachable(step);
  }
}

/** Button labels are short, and start with a different word for each kind of step. */
function getButtonLabel(state: RaftStepsState, step: RaftStep): string {
  switch (step.action) {
    case 'elect': {
      const term = 1 + Math.max(...step.voters.map((voter) => state.terms[voter] ?? 0));
      const otherVoters = step.voters.filter((voter) => voter !== step.leader).map(getServerName);
      return `Win term ${term} with ${otherVoters.join(', ')}${otherVoters.length === 1 ? '’s vote' : ' as voters'}`;
    }
    case 'append':
      return 'Append an entry';
    case 'replicate':
      return isFollowerMissingEntry(state, step.leader, step.follower)
        ? `Copy entry to ${getServerName(step.follower)}`
        : `Tell ${getServerName(step.follower)} the term`;
    case 'commit':
      return 'Commit';
    default:
      return unreachable(step);
  }
}

function drawStep(before: RaftStepsState, step: RaftStep, after: RaftStepsState): readonly GameDiagramEvent[] {
  const { leader } = step;
  const formatLog = (server: number): string => `log ${after.logs[server] ?? ''}`;
  const termLabel = `term ${after.terms[leader] ?? 0}`;
  switch (step.action) {
    case 'elect':
      return [{ kind: 'local', node: leader, label: `leads ${termLabel}` }];
    case 'append':
      return [{ kind: 'local', node: leader, label: formatLog(leader) }];
    case 'replicate': {
      const { follower } = step;
      const sendsEntry = isFollowerMissingEntry(before, leader, follower);
      return [
        { kind: 'message', from: leader, to: follower, label: sendsEntry ? 'entry' : termLabel },
        { kind: 'local', node: follower, label: sendsEntry ? formatLog(follower) : `in ${termLabel}` },
      ];
    }
    case 'commit':
      return [{ kind: 'local', node: leader, label: `committed ${after.committed}` }];
    default:
      return unreachable(step);
  }
}
