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
  /** The number of writes to commit. */
  readonly writes: number;
  /** Whether each write needs the result of the previous one. */
  readonly isChain: boolean;
}

/** Round-trip times from a leader in Frankfurt, rounded so that they're easy to multiply mentally. */
const roundTripsMs = { Paris: 10, Stockholm: 20, Madrid: 30, Virginia: 90, Mumbai: 120, Oregon: 150, Tokyo: 240 };

/** Asks how long a Raft leader takes to commit several writes, given the round-trip times to its followers. */
export const quorumLatency: DrillFamily<WithMistakes<Workload>> = {
  id: 'quorum-latency',
  title: 'How long does this quorum take across these regions?',

  draw: (random, level) =>
    sampleWithMistakes(
      random,
      () => drawWorkload(random, level),
      listAnswers,
      // The options all have the same number of digits, so that none stands out.
      (candidate) =>
        new Set(buildAnswerOptions(listAnswers(candidate), candidate.mistakes).map(({ text }) => text.length)).size ===
        1,
    ),

  ask(workload) {
    const { followers, writes: writeCount, isChain, mistakes } = workload;
    const quorum = findFastestQuorum(workload);
    const waitMs = getSlowestMs(quorum);
    const workText = isChain
      ? `${writeCount} writes, each needing the result of the one before`
      : `${writeCount} independent writes that arrive together`;
    const totalText = isChain
      ? `The writes run one after another, which takes ${writeCount} × ${waitMs} = ${writeCount * waitMs} ms.`
      : 'The writes can all be in flight at the same time.';
    return {
      kind: 'single',
      prompt: `A Raft leader in Frankfurt has these ${followers.length} followers. Counting only their round trips, how long does it take to commit ${workText}?`,
      grid: buildGrid(followers, []),
      options: buildAnswerOptions(listAnswers(workload), mistakes, ' ms'),
      solution: {
        text: `A majority of ${followers.length + 1} servers is ${quorum.length + 1}. The fastest majority is ${formatList(['the leader', ...quorum.map(({ region }) => region)])}, so a commit takes ${waitMs} ms. ${totalText}`,
        grid: buildGrid(followers, quorum),
      },
    };
  },
};

function drawWorkload(random: Random, level: DrillLevel): Workload {
  // At level 3, one of the two nearest followers is down, and usually a second follower too. The indexes are in order
  // of distance.
  const downIndexes = level === 3 ? [randomIntBetween(random, 0, 1), randomIntBetween(random, 0, 3)] : [];
  const followers = shuffle(Object.entries(roundTripsMs), random)
    .slice(0, level === 1 ? 2 : 4)
    .toSorted(([, a], [, b]) => a - b)
    .map(([region, roundTripMs], index) => ({ region, roundTripMs, isDown: downIndexes.includes(index) }));
  return { followers: shuffle(followers, random), writes: randomIntBetween(random, 2, 4), isChain: random() < 0.5 };
}

const findNearest = (followers: readonly Follower[], count: number) =>
  followers.toSorted((a, b) => a.roundTripMs - b.roundTripMs).slice(0, count);
const filterRunning = (followers: readonly Follower[]) => followers.filter(({ isDown }) => !isDown);
/** Returns the nearest running followers that form a majority together with the leader. */
const findFastestQuorum = ({ followers }: Workload) => findNearest(filterRunning(followers), followers.length / 2);
const getSlowestMs = (followers: readonly Follower[]) => Math.max(...followers.map(({ roundTripMs }) => roundTripMs));

function listAnswers(workload: Workload): CandidateAnswers {
  const { followers, writes: writeCount, isChain } = workload;
  const runningFollowers = filterRunning(followers);
  const acksNeeded = followers.length / 2;
  const rounds = isChain ? writeCount : 1;
  const waitMs = getSlowestMs(findFastestQuorum(workload));
  const computeTotalMs = (candidates: readonly Follower[], count: number) =>
    rounds * getSlowestMs(findNearest(candidates, count));
  return [
    ['majority', rounds * waitMs, 'The leader only waits for the response that completes its majority.'],
    isChain
      ? [
          'overlaps-a-chain',
          waitMs,
          'That’s the time for one write, but each write has to be committed before the next can start.',
        ]
      : ['one-at-a-time', writeCount * waitMs, 'The leader doesn’t have to commit one write before it sends the next.'],
    [
      'nearest-is-enough',
      computeTotalMs(runningFollowers, 1),
      'The leader and one follower aren’t a majority of five, no matter how many servers are down.',
    ],
    [
      'counts-the-dead',
      computeTotalMs(followers, acksNeeded),
      'This would be right if all followers were up, but now a more distant one has to respond.',
    ],
    [
      'forgets-leader',
      computeTotalMs(runningFollowers, acksNeeded + 1),
      'This waits for one follower too many, because the leader itself counts towards the majority.',
    ],
    [
      'waits-for-all',
      computeTotalMs(runningFollowers, runningFollowers.length),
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

const buildGrid = (followers: readonly Follower[], highlightedFollowers: readonly Follower[]) => ({
  caption: 'Round trip from the leader',
  rows: followers.map((follower) => ({
    name: follower.region,
    ...(follower.isDown && { note: 'down' }),
    cells: toGridCells([`${follower.roundTripMs} ms`], highlightedFollowers.includes(follower)),
  })),
});
