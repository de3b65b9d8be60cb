import { formatList } from '#base/format-list.ts';
import type { Random } from '#base/random.ts';
import { randomIntBetween, sampleUntil, pickRandom } from '../sampling.ts';
import type { DrillFamily } from '../family.ts';
import { createLogEntries, buildLogGrid, type TermLog } from '../raft-logs.ts';
import { serverName } from '../server-name.ts';

const SERVERS = 5;
const MAJORITY = 3;

/** The situation is the logs of the servers that are up. */
export const electionWinners: DrillFamily<readonly TermLog[]> = {
  id: 'election-winners',
  title: 'Which of these servers can win the election?',

  draw(random, level) {
    const mustMislead = randomIntBetween(random, 1, 3) <= level;
    return sampleUntil(
      () => logsAfterThreeTerms(random).slice(0, level + 2),
      (logs) => {
        const winners = winnersAmong(logs);
        const misleads = logs.some((log) => !winners.includes(log) && winners.some((won) => won.length < log.length));
        return winners.length === level && (misleads || !mustMislead);
      },
    );
  },

  ask(logs) {
    const winners = winnersAmong(logs);
    const isSingle = winners.length === 1;
    const state = ['all five are up', 'E is down', 'D and E are down'][SERVERS - logs.length];
    const ranking = logs
      .map((log, server) => ({ log, name: serverName(server) }))
      .toSorted((one, other) => lead(other.log, one.log))
      .map(({ log, name }) => `${name} (term ${lastTerm(log)}, index ${log.length})`);
    return {
      kind: isSingle ? 'single' : 'multiple',
      prompt: `A five-server Raft cluster has no leader, and ${state}. Which ${isSingle ? 'server' : 'servers'} could win the next election?`,
      grid: buildLogGrid(logs),
      options: logs.map((log, server) => ({
        id: `server-${server}`,
        text: serverName(server),
        isRight: winners.includes(log),
        why: whyOf(log, logs),
      })),
      solution: {
        text: `A winner needs three votes, including its own, from servers that aren’t ahead of it. Voters compare the last entry’s term first, then the log’s length. From most to least up to date, the logs are ${formatList(ranking)}.`,
        grid: buildLogGrid(logs, (index, log) => (index === log.length ? 'current' : undefined)),
      },
    };
  },
};

const lastTerm = (log: TermLog): number => log.at(-1) ?? 0;
const lead = (one: TermLog, other: TermLog): number => lastTerm(one) - lastTerm(other) || one.length - other.length;

const winnersAmong = (logs: readonly TermLog[]): readonly TermLog[] =>
  logs.filter((log) => logs.filter((voter) => lead(log, voter) >= 0).length >= MAJORITY);

/** Plays through a history, because most logs that one could write down cannot arise in Raft. */
function logsAfterThreeTerms(random: Random): readonly TermLog[] {
  let logs = Array.from({ length: SERVERS }, (): TermLog => [1]);
  for (const term of [1, 2, 3]) {
    const leader = pickRandom(random, winnersAmong(logs));
    const added = randomIntBetween(random, 1, term === 1 ? 3 : Math.min(2, term + 4 - leader.length));
    logs = logs.map((log) => {
      if (log === leader) return [...leader, ...createLogEntries(term, added)];
      return random() < 0.3 ? [...leader, ...createLogEntries(term, randomIntBetween(random, 1, added))] : log;
    });
  }
  return logs;
}

function whyOf(log: TermLog, logs: readonly TermLog[]): string {
  const names = (fits: (voter: TermLog) => boolean) =>
    logs.flatMap((voter, server) => (voter !== log && fits(voter) ? [serverName(server)] : []));
  const voters = names((voter) => lead(log, voter) >= 0);
  if (voters.length + 1 >= MAJORITY) {
    return `${formatList(voters)} aren’t ahead of it, so it can get ${voters.length + 1} votes, including its own.`;
  }
  const [shorter] = names((voter) => lead(voter, log) > 0 && voter.length < log.length);
  const trap = shorter ? `Its log is longer than ${shorter}’s, but ends with an older term. ` : '';
  return `${trap}It’s behind ${formatList(names((voter) => lead(voter, log) > 0))}, so it gets at most ${voters.length + 1} of the 3 votes it needs.`;
}
