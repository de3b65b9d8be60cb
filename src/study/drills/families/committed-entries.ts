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
  readonly term: number;
  readonly commitIndex: number;
  /** The first log is the leader's. */
  readonly logs: readonly [TermLog, ...TermLog[]];
}

export const committedEntries: DrillFamily<WithMistakes<Cluster>> = {
  id: 'committed-entries',
  title: 'Which entries are committed in these logs?',

  draw: (random, level) =>
    sampleWithMistakes(
      random,
      (smallerCount) =>
        sampleUntil(
          () => drawCluster(random, level),
          // An old entry always has a majority. From level 2 on, it stays uncommitted in one drill of three.
          (cluster) =>
            onMajority(cluster) > cluster.commitIndex &&
            (committed(cluster) !== onMajority(cluster)) === (level > 1 && smallerCount === 0),
        ),
      answersOf,
    ),

  ask(cluster) {
    const { term, commitIndex, logs, mistakes } = cluster;
    const last = onMajority(cluster);
    const answer = committed(cluster);
    const verdict =
      answer === last
        ? 'It’s from A’s own term, so it’s committed, along with everything before it.'
        : `But it’s from term ${logs[0][last - 1]}, and A only counts replicas for entries from its own term, ${term}.`;
    return {
      kind: 'single',
      prompt: `A is the Raft leader in term ${term}. Its \`commitIndex\` is ${commitIndex}. It learns what its followers have persisted. Up to what index is its log now committed?`,
      grid: buildLogGrid(logs, (index) => (index <= commitIndex ? 'committed' : undefined)),
      options: buildAnswerOptions(answersOf(cluster), mistakes),
      solution: {
        text: `The last of A’s entries that a majority has persisted is entry ${last}, which is on ${formatList(holders(cluster, last))}. ${verdict}`,
        grid: buildLogGrid(logs, (index, log) =>
          index <= answer && log[index - 1] === logs[0][index - 1] ? 'committed' : undefined,
        ),
      },
    };
  },
};

/** As in figure 8 of the Raft paper, a rival may have led a term between A's two, without copying its entries. */
function drawCluster(random: Random, level: DrillLevel): Cluster {
  const term = randomIntBetween(random, 4, 6);
  const shared = createLogEntries(1, randomIntBetween(random, 1, 2));
  const leader = [
    ...shared,
    ...createLogEntries(term - 2, randomIntBetween(random, 1, 2)),
    ...createLogEntries(term, randomIntBetween(random, 2, 3)),
  ];
  const followers = Array.from({ length: level === 3 ? 4 : 2 }, (_, follower) =>
    level > 1 && follower === 0
      ? [...shared, ...createLogEntries(term - 1, randomIntBetween(random, 1, 5))]
      : leader.slice(0, randomIntBetween(random, shared.length, leader.length)),
  );
  return { term, commitIndex: shared.length, logs: [leader, ...shuffle(followers, random)] };
}

const holders = ({ logs }: Cluster, index: number): readonly string[] =>
  logs.flatMap((log, server) => (log[index - 1] === logs[0][index - 1] ? [serverName(server)] : []));

const lastWithCopies = (cluster: Cluster, copies: number): number =>
  1 + cluster.logs[0].findLastIndex((_, index) => holders(cluster, index + 1).length >= copies);

const majorityOf = ({ logs }: Cluster): number => (logs.length + 1) / 2;
const onMajority = (cluster: Cluster): number => lastWithCopies(cluster, majorityOf(cluster));

function committed(cluster: Cluster): number {
  const index = onMajority(cluster);
  return cluster.logs[0][index - 1] === cluster.term ? index : cluster.commitIndex;
}

function answersOf(cluster: Cluster): CandidateAnswers {
  const { logs, term, commitIndex } = cluster;
  const answer = committed(cluster);
  const majority = majorityOf(cluster);
  const byLength = logs.map((log) => log.length).toSorted((one, other) => other - one)[majority - 1] ?? 0;
  const tooFew = (id: string, index: number) =>
    [
      id,
      index,
      `A’s entry ${index} is only on ${formatList(holders(cluster, index))}, but it needs to be on ${majority} servers.`,
    ] as const;
  return [
    ['committed', answer, `No later entry from term ${term} has reached a majority yet.`],
    [
      'counts-old-term',
      onMajority(cluster),
      `A majority has this entry, but the server whose log ends with term ${term - 1} could still be elected and replace it.`,
    ],
    [
      'ignores-terms',
      byLength,
      'A majority has an entry at this index, but an entry with a different term isn’t the same entry as A’s.',
    ],
    [
      'old-entries-block',
      commitIndex,
      `Older entries don’t hold A back, because they’re committed along with entry ${answer}.`,
    ],
    [
      'waits-for-all',
      lastWithCopies(cluster, logs.length),
      'Every server has this entry, but A only has to wait for a majority.',
    ],
    [
      'forgets-leader',
      lastWithCopies(cluster, majority + 1),
      'This counts only the followers, but A itself is part of the majority too.',
    ],
    [
      'stops-at-own-term',
      logs[0].slice(0, answer).findLastIndex((entry) => entry < term) + 1,
      'The older entries end here, but A doesn’t have to wait for its term to end before it commits newer ones.',
    ],
    tooFew('leader-is-enough', logs[0].length),
    tooFew('minority-is-enough', Math.min(onMajority(cluster) + 1, logs[0].length)),
  ];
}
