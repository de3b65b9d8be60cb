import { formatList } from '#base/format-list.ts';
import type { Random } from '#base/random.ts';
import { randomIntBetween, sampleUntil, pickRandom } from '../sampling.ts';
import type { DrillFamily } from '../family.ts';
import { createLogEntries, buildLogGrid, type TermLog } from '../raft-logs.ts';
import { serverName } from '../server-name.ts';

const SERVER_COUNT = 5;
const MAJORITY = 3;

/**
 * Asks which Raft servers could win an election. The situation lists the logs of the servers that are up. Servers are
 * told apart by comparing their logs with `===`, so no two servers may share the same array.
 */
export const electionWinners: DrillFamily<readonly TermLog[]> = {
  id: 'election-winners',
  title: 'Which of these servers can win the election?',

  draw(random, level) {
    // A third of the drills must be misleading at level 1, two thirds at level 2, and all of them at level 3.
    const mustMislead = randomIntBetween(random, 1, 3) <= level;
    return sampleUntil(
      // Levels 1 to 3 have three to five servers up, and one to three possible winners.
      () => simulateThreeTerms(random).slice(0, level + 2),
      (logs) => {
        const winners = findPossibleWinners(logs);
        // The logs are misleading if a server that can't win has a longer log than one that can.
        const isMisleading = logs.some(
          (log) => !winners.includes(log) && winners.some((winner) => winner.length < log.length),
        );
        return winners.length === level && (isMisleading || !mustMislead);
      },
    );
  },

  ask(logs) {
    const winners = findPossibleWinners(logs);
    const isSingle = winners.length === 1;
    const availabilityText = ['all five are up', 'E is down', 'D and E are down'][SERVER_COUNT - logs.length];
    const ranking = logs
      .map((log, server) => ({ log, name: serverName(server) }))
      .toSorted((a, b) => compareLogs(b.log, a.log))
      .map(({ log, name }) => `${name} (term ${getLastTerm(log)}, index ${log.length})`);
    return {
      kind: isSingle ? 'single' : 'multiple',
      prompt: `A five-server Raft cluster has no leader, and ${availabilityText}. Which ${isSingle ? 'server' : 'servers'} could win the next election?`,
      grid: buildLogGrid(logs),
      options: logs.map((log, server) => ({
        id: `server-${server}`,
        text: serverName(server),
        isRight: winners.includes(log),
        why: explainOption(log, logs),
      })),
      solution: {
        text: `A winner needs three votes, including its own, from servers that aren’t ahead of it. Voters compare the last entry’s term first, then the log’s length. From most to least up to date, the logs are ${formatList(ranking)}.`,
        grid: buildLogGrid(logs, (index, log) => (index === log.length ? 'current' : undefined)),
      },
    };
  },
};

const getLastTerm = (log: TermLog): number => log.at(-1) ?? 0;
/** Raft's election rule. The result is positive if `a` is more up to date than `b`. */
const compareLogs = (a: TermLog, b: TermLog): number => getLastTerm(a) - getLastTerm(b) || a.length - b.length;

/** A server can win if a majority, including itself, have logs that are no more up to date than its own. */
const findPossibleWinners = (logs: readonly TermLog[]): readonly TermLog[] =>
  logs.filter((log) => logs.filter((voter) => compareLogs(log, voter) >= 0).length >= MAJORITY);

/** Simulates a history, because most arbitrary sets of logs can't occur in Raft. */
function simulateThreeTerms(random: Random): readonly TermLog[] {
  let logs = Array.from({ length: SERVER_COUNT }, (): TermLog => [1]);
  for (const term of [1, 2, 3]) {
    // Each term's leader adds entries, and each follower has a 30% chance of receiving some of them. No log grows
    // beyond `term + 4` entries.
    const leaderLog = pickRandom(random, findPossibleWinners(logs));
    const addedCount = randomIntBetween(random, 1, term === 1 ? 3 : Math.min(2, term + 4 - leaderLog.length));
    logs = logs.map((log) => {
      if (log === leaderLog) return [...leaderLog, ...createLogEntries(term, addedCount)];
      return random() < 0.3 ? [...leaderLog, ...createLogEntries(term, randomIntBetween(random, 1, addedCount))] : log;
    });
  }
  return logs;
}

function explainOption(log: TermLog, logs: readonly TermLog[]): string {
  const listOtherServers = (predicate: (voter: TermLog) => boolean) =>
    logs.flatMap((voter, server) => (voter !== log && predicate(voter) ? [serverName(server)] : []));
  const voters = listOtherServers((voter) => compareLogs(log, voter) >= 0);
  if (voters.length + 1 >= MAJORITY) {
    return `${formatList(voters)} aren’t ahead of it, so it can get ${voters.length + 1} votes, including its own.`;
  }
  const [shorterRival] = listOtherServers((voter) => compareLogs(voter, log) > 0 && voter.length < log.length);
  const trapText = shorterRival ? `Its log is longer than ${shorterRival}’s, but ends with an older term. ` : '';
  return `${trapText}It’s behind ${formatList(listOtherServers((voter) => compareLogs(voter, log) > 0))}, so it gets at most ${voters.length + 1} of the 3 votes it needs.`;
}
