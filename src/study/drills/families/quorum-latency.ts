import { formatList } from '#base/format-list.ts';
import { shuffle, type Random } from '#base/random.ts';
import {
  sampleWithMistakes,
  buildAnswerOptions,
  type CandidateAnswers,
  type WithMistakes,
} from '../candidate-answers.ts';
import { toGridCells } from '../cells.ts';
import { randomIntBetween } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';

interface Follower {
  readonly region: string;
  readonly roundTripMs: number;
  readonly isDown: boolean;
}

interface Workload {
  readonly followers: readonly Follower[];
  readonly writes: number;
  /** Whether each write needs the result of the one before. */
  readonly isChain: boolean;
}

/** Round figures for a leader in Frankfurt, which are easy to multiply in one's head. */
const roundTripsMs = { Paris: 10, Stockholm: 20, Madrid: 30, Virginia: 90, Mumbai: 120, Oregon: 150, Tokyo: 240 };

export const quorumLatency: DrillFamily<WithMistakes<Workload>> = {
  id: 'quorum-latency',
  title: 'How long does this quorum take across these regions?',

  draw: (random, level) =>
    sampleWithMistakes(
      random,
      () => drawWorkload(random, level),
      answersOf,
      // The options have equally many digits, so that none of them stands out.
      (drawn) =>
        new Set(buildAnswerOptions(answersOf(drawn), drawn.mistakes).map(({ text }) => text.length)).size === 1,
    ),

  ask(workload) {
    const { followers, writes, isChain, mistakes } = workload;
    const quorum = quorumOf(workload);
    const waitMs = slowestMs(quorum);
    const work = isChain
      ? `${writes} writes, each needing the result of the one before`
      : `${writes} independent writes that arrive together`;
    const total = isChain
      ? `The writes run one after another, which takes ${writes} × ${waitMs} = ${writes * waitMs} ms.`
      : 'The writes can all be in flight at the same time.';
    return {
      kind: 'single',
      prompt: `A Raft leader in Frankfurt has these ${followers.length} followers. Counting only their round trips, how long does it take to commit ${work}?`,
      grid: gridOf(followers, []),
      options: buildAnswerOptions(answersOf(workload), mistakes, ' ms'),
      solution: {
        text: `A majority of ${followers.length + 1} servers is ${quorum.length + 1}. The fastest majority is ${formatList(['the leader', ...quorum.map(({ region }) => region)])}, so a commit takes ${waitMs} ms. ${total}`,
        grid: gridOf(followers, quorum),
      },
    };
  },
};

function drawWorkload(random: Random, level: DrillLevel): Workload {
  const down = level === 3 ? [randomIntBetween(random, 0, 1), randomIntBetween(random, 0, 3)] : [];
  const followers = shuffle(Object.entries(roundTripsMs), random)
    .slice(0, level === 1 ? 2 : 4)
    .toSorted(([, one], [, other]) => one - other)
    .map(([region, roundTripMs], at) => ({ region, roundTripMs, isDown: down.includes(at) }));
  return { followers: shuffle(followers, random), writes: randomIntBetween(random, 2, 4), isChain: random() < 0.5 };
}

const nearest = (followers: readonly Follower[], count: number) =>
  followers.toSorted((one, other) => one.roundTripMs - other.roundTripMs).slice(0, count);
const running = (followers: readonly Follower[]) => followers.filter(({ isDown }) => !isDown);
const quorumOf = ({ followers }: Workload) => nearest(running(followers), followers.length / 2);
const slowestMs = (followers: readonly Follower[]) => Math.max(...followers.map(({ roundTripMs }) => roundTripMs));

function answersOf(workload: Workload): CandidateAnswers {
  const { followers, writes, isChain } = workload;
  const up = running(followers);
  const needed = followers.length / 2;
  const rounds = isChain ? writes : 1;
  const waitMs = slowestMs(quorumOf(workload));
  const totalMs = (among: readonly Follower[], count: number) => rounds * slowestMs(nearest(among, count));
  return [
    ['majority', rounds * waitMs, 'The leader only waits for the response that completes its majority.'],
    isChain
      ? [
          'overlaps-a-chain',
          waitMs,
          'That’s the time for one write, but each write has to be committed before the next can start.',
        ]
      : ['one-at-a-time', writes * waitMs, 'The leader doesn’t have to commit one write before it sends the next.'],
    [
      'nearest-is-enough',
      totalMs(up, 1),
      'The leader and one follower aren’t a majority of five, no matter how many servers are down.',
    ],
    [
      'counts-the-dead',
      totalMs(followers, needed),
      'This would be right if all followers were up, but now a more distant one has to respond.',
    ],
    [
      'forgets-leader',
      totalMs(up, needed + 1),
      'This waits for one follower too many, because the leader itself counts towards the majority.',
    ],
    [
      'waits-for-all',
      totalMs(up, up.length),
      'The leader doesn’t wait for its slowest follower once it has a majority.',
    ],
    [
      'one-way',
      (rounds * waitMs) / 2,
      'Half a round trip gets an entry to a follower, but the leader also needs the acknowledgement.',
    ],
    ['two-phases', 2 * rounds * waitMs, 'An elected leader needs only one round trip per write, not two.'],
  ];
}

const gridOf = (followers: readonly Follower[], marked: readonly Follower[]) => ({
  caption: 'Round trip from the leader',
  rows: followers.map((follower) => ({
    name: follower.region,
    ...(follower.isDown && { note: 'down' }),
    cells: toGridCells([`${follower.roundTripMs} ms`], marked.includes(follower)),
  })),
});
