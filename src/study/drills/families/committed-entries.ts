import { formatList } from '#base/format-list.ts';
import { shuffle, type Random } from '#base/random.ts';
import {
  sampleWithMistakes,
  buildAnswerOptions,
  type CandidateAnswers,
  type WithMistakes,
} from '../candidate-answers.ts';
import { randomIntBetween, sampleUntil } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';
import { createLogEntries, buildLogGrid, type TermLog } from '../raft-logs.ts';
import { serverName } from '../server-name.ts';

interface Cluster {
  /** The leader's current term. */
  readonly term: number;
  /** The leader's commit index before it hears from its followers. Log indexes start at 1. */
  readonly commitIndex: number;
  /** The first log is the leader's. */
  readonly logs: readonly [TermLog, ...TermLog[]];
}

/** Asks how far a Raft leader can advance its commit index, given each server's log. */
export const committedEntries: DrillFamily<WithMistakes<Cluster>> = {
  id: 'committed-entries',
  title: 'Which entries are committed in these logs?',

  draw: (random, level) =>
    sampleWithMistakes(
      random,
      (smallerCount) =>
        sampleUntil(
          () => drawCluster(random, level),
          // In every drill, an uncommitted entry from an earlier term has reached a majority. From level 2, that entry
          // stays uncommitted in the third of the drills where `smallerCount` is 0, so the correct answer is the
          // smallest option. In all other drills, an entry from the current term has reached a majority too.
          (cluster) =>
            findMajorityIndex(cluster) > cluster.commitIndex &&
            (computeCommitIndex(cluster) !== findMajorityIndex(cluster)) === (level > 1 && smallerCount === 0),
        ),
      listAnswers,
    ),

  ask(cluster) {
    const { term, commitIndex, logs, mistakes } = cluster;
    const majorityIndex = findMajorityIndex(cluster);
    const newCommitIndex = computeCommitIndex(cluster);
    const verdict =
      newCommitIndex === majorityIndex
        ? 'It’s from A’s own term, so it’s committed, along with everything before it.'
        : `But it’s from term ${logs[0][majorityIndex - 1]}, and A only counts replicas for entries from its own term, ${term}.`;
    return {
      kind: 'single',
      prompt: `A is the Raft leader in term ${term}. Its \`commitIndex\` is ${commitIndex}. It learns what its followers have persisted. Up to what index is its log now committed?`,
      grid: buildLogGrid(logs, (index) => (index <= commitIndex ? 'committed' : undefined)),
      options: buildAnswerOptions(listAnswers(cluster), mistakes),
      solution: {
        text: `The last of A’s entries that a majority has persisted is entry ${majorityIndex}, which is on ${formatList(listServersWithEntry(cluster, majorityIndex))}. ${verdict}`,
        grid: buildLogGrid(logs, (index, log) =>
          index <= newCommitIndex && log[index - 1] === logs[0][index - 1] ? 'committed' : undefined,
        ),
      },
    };
  },
};

/**
 * A was leader two terms ago, and is leader again now. From level 2, one follower was leader in between without
 * replicating its entries, as in figure 8 of the Raft paper.
 */
function drawCluster(random: Random, level: DrillLevel): Cluster {
  const term = randomIntBetween(random, 4, 6);
  const sharedPrefix = createLogEntries(1, randomIntBetween(random, 1, 2));
  const leaderLog = [
    ...sharedPrefix,
    ...createLogEntries(term - 2, randomIntBetween(random, 1, 2)),
    ...createLogEntries(term, randomIntBetween(random, 2, 3)),
  ];
  const followerLogs = Array.from({ length: level === 3 ? 4 : 2 }, (_, followerIndex) =>
    level > 1 && followerIndex === 0
      ? [...sharedPrefix, ...createLogEntries(term - 1, randomIntBetween(random, 1, 5))]
      : leaderLog.slice(0, randomIntBetween(random, sharedPrefix.length, leaderLog.length)),
  );
  return { term, commitIndex: sharedPrefix.length, logs: [leaderLog, ...shuffle(followerLogs, random)] };
}

/** Returns the names of the servers that have the leader's entry at this index, including the leader. */
const listServersWithEntry = ({ logs }: Cluster, index: number): readonly string[] =>
  logs.flatMap((log, server) => (log[index - 1] === logs[0][index - 1] ? [serverName(server)] : []));

/** Returns the index of the last entry in the leader's log that's on at least `minReplicas` servers. */
const findLastReplicatedIndex = (cluster: Cluster, minReplicas: number): number =>
  1 + cluster.logs[0].findLastIndex((_, index) => listServersWithEntry(cluster, index + 1).length >= minReplicas);

/** The number of servers is always odd. */
const getMajority = ({ logs }: Cluster): number => (logs.length + 1) / 2;
/** Returns the index of the last entry in the leader's log that's on a majority of the servers. */
const findMajorityIndex = (cluster: Cluster): number => findLastReplicatedIndex(cluster, getMajority(cluster));

/** Returns the leader's new commit index. Raft only advances it to an entry from the leader's current term. */
function computeCommitIndex(cluster: Cluster): number {
  const index = findMajorityIndex(cluster);
  return cluster.logs[0][index - 1] === cluster.term ? index : cluster.commitIndex;
}

function listAnswers(cluster: Cluster): CandidateAnswers {
  const { logs, term, commitIndex } = cluster;
  const newCommitIndex = computeCommitIndex(cluster);
  const majority = getMajority(cluster);
  // The highest index that a majority of the logs reach, whichever terms their entries have.
  const indexIgnoringTerms = logs.map((log) => log.length).toSorted((a, b) => b - a)[majority - 1] ?? 0;
  const createMinorityAnswer = (id: string, index: number) =>
    [
      id,
      index,
      `A’s entry ${index} is only on ${formatList(listServersWithEntry(cluster, index))}, but it needs to be on ${majority} servers.`,
    ] as const;
  return [
    ['committed', newCommitIndex, `No later entry from term ${term} has reached a majority yet.`],
    [
      'counts-old-term',
      findMajorityIndex(cluster),
      `A majority has this entry, but the server whose log ends with term ${term - 1} could still be elected and replace it.`,
    ],
    [
      'ignores-terms',
      indexIgnoringTerms,
      'A majority has an entry at this index, but an entry with a different term isn’t the same entry as A’s.',
    ],
    [
      'old-entries-block',
      commitIndex,
      `Older entries don’t hold A back, because they’re committed along with entry ${newCommitIndex}.`,
    ],
    [
      'waits-for-all',
      findLastReplicatedIndex(cluster, logs.length),
      'Every server has this entry, but A only has to wait for a majority.',
    ],
    [
      'forgets-leader',
      findLastReplicatedIndex(cluster, majority + 1),
      'This counts only the followers, but A itself is part of the majority too.',
    ],
    [
      'stops-at-own-term',
      logs[0].slice(0, newCommitIndex).findLastIndex((entryTerm) => entryTerm < term) + 1,
      'The older entries end here, but A doesn’t have to wait for its term to end before it commits newer ones.',
    ],
    createMinorityAnswer('leader-is-enough', logs[0].length),
    createMinorityAnswer('minority-is-enough', Math.min(findMajorityIndex(cluster) + 1, logs[0].length)),
  ];
}
