import type { Random } from '#base/random.ts';
import {
  sampleWithMistakes,
  buildAnswerOptions,
  type CandidateAnswers,
  type WithMistakes,
} from '../candidate-answers.ts';
import { toGridCells } from '../cells.ts';
import { randomIntBetween, sampleUntil, pickRandom } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';
import { serverName } from '../server-name.ts';

/** A grow-only counter's state: one count per replica, which add up to its value. */
type Counts = readonly number[];
/** The indexes of the sending and receiving replicas, where A is 0. */
type Merge = readonly [from: number, to: number];

interface Counter {
  /** Each replica's state, which has one count per replica. */
  readonly copies: readonly Counts[];
  readonly merges: readonly Merge[];
  /** The initial stock, if the counter counts sales. */
  readonly stock?: number;
}

const bToA: Merge = [1, 0];
const cToA: Merge = [2, 0];
const cToB: Merge = [2, 1];

/** Asks what replica A's grow-only counter (a CRDT) shows after one or two merges. */
export const mergedCounter: DrillFamily<WithMistakes<Counter>> = {
  id: 'merged-counter',
  title: 'What does this counter show after these merges?',

  draw(random, level) {
    const draw = () => drawCounter(random, level);
    if (level < 3) return sampleWithMistakes(random, draw, listAnswers);
    // With a stock, options are displayed as a distance from zero ("3 in stock" or "3 oversold"), and those distances
    // mustn't give the answer away either. So pick in advance how many wrong options are closer to zero.
    const closerCount = randomIntBetween(random, 0, 2);
    return sampleUntil(
      () => sampleWithMistakes(random, draw, listAnswers),
      (candidate) => {
        const [correctDistance = 0, ...wrongDistances] = buildAnswerOptions(
          listAnswers(candidate),
          candidate.mistakes,
        ).map(({ text }) => Math.abs(Number(text) - (candidate.stock ?? 0)));
        return (
          !wrongDistances.includes(correctDistance) &&
          wrongDistances.filter((distance) => distance < correctDistance).length === closerCount
        );
      },
    );
  },

  ask(counter) {
    const { copies, merges, stock, mistakes } = counter;
    const counts = applyMerges(counter, takeMaximum);
    const [firstMerge, secondMerge] = merges.map(
      ([from, to]) => `${serverName(to)} merges in ${serverName(from)}’s state`,
    );
    const mergesText =
      firstMerge === secondMerge
        ? `${firstMerge} twice`
        : [firstMerge, secondMerge].filter(Boolean).join(', and then ');
    const stockText = stock === undefined ? '' : ` That’s ${sum(counts)} sales from a stock of ${stock}.`;
    return {
      kind: 'single',
      prompt:
        stock === undefined
          ? `These replicas share a CRDT that counts likes. ${mergesText}. What does A show now?`
          : `A shop had ${stock} pairs of shoes and counts sales in a CRDT. A replica stops selling when it sees none left. ${mergesText}. What does A show now?`,
      grid: {
        caption: 'Each replica’s entries',
        columns: copies.map((_, replica) => serverName(replica)),
        rows: copies.map((entries, replica) => ({
          name: `Replica ${serverName(replica)}`,
          cells: toGridCells(entries),
        })),
      },
      options: buildAnswerOptions(listAnswers(counter), mistakes).map((option) => ({
        ...option,
        text: formatTotal(Number(option.text), stock),
      })),
      solution: {
        text: `A merge keeps the maximum of each entry, so A ends up with ${counts.join(' + ')} = ${sum(counts)}.${stockText}`,
      },
    };
  },
};

/**
 * Level 1 has two replicas and one merge, and level 2 has three replicas and two merges. Level 3 is like level 1, but
 * counts sales from a limited stock.
 */
function drawCounter(random: Random, level: DrillLevel): Counter {
  const ownCounts = Array.from({ length: level === 2 ? 3 : 2 }, () =>
    level === 3 ? randomIntBetween(random, 3, 5) : randomIntBetween(random, 7, 9),
  );
  // Each replica knows its own count, but is 1 to 4 behind on the others.
  const copies = ownCounts.map((_, replica) =>
    ownCounts.map(
      (count, entry) => count - (entry === replica ? 0 : randomIntBetween(random, 1, Math.min(4, count - 1))),
    ),
  );
  if (level === 1) return { copies, merges: [bToA] };
  if (level === 2) {
    return {
      copies,
      merges: pickRandom(random, [
        [cToB, bToA],
        [bToA, cToB],
        [bToA, bToA],
        [bToA, cToA],
      ]),
    };
  }
  // No replica has sold more than it believed was in stock.
  return {
    copies,
    merges: [bToA],
    stock: Math.max(sum(ownCounts) + randomIntBetween(random, -4, 3), ...copies.map(sum)),
  };
}

const sum = (counts: Counts): number => counts.reduce((total, count) => total + count, 0);
const takeMaximum = (local: Counts, incoming: Counts): Counts =>
  local.map((count, entry) => Math.max(count, incoming[entry] ?? 0));

const formatTotal = (total: number, stock?: number): string =>
  stock === undefined ? `${total} likes` : `${Math.abs(stock - total)} ${total > stock ? 'oversold' : 'in stock'}`;

/**
 * A way to merge two states, which may be deliberately incorrect to produce a wrong answer. Returns the receiver's new
 * state. `from` is the sender's index.
 */
type MergeRule = (local: Counts, incoming: Counts, from: number) => Counts;

/** Returns replica A's final state if every merge follows this rule. */
const applyMerges = ({ copies, merges }: Counter, rule: MergeRule): Counts =>
  merges.reduce((states, [from, to]) => states.with(to, rule(states[to] ?? [], states[from] ?? [], from)), copies)[0] ??
  [];

function listAnswers(counter: Counter): CandidateAnswers {
  const { copies, stock } = counter;
  const totalWithRule = (rule: MergeRule) => sum(applyMerges(counter, rule));
  const total = totalWithRule(takeMaximum);
  return [
    ['merged', total, 'Everything A has heard about is counted exactly once.'],
    [
      'stops-at-zero',
      Math.min(total, stock ?? total),
      'Each replica stayed within the stock, but a merge doesn’t check their combined sales against it.',
    ],
    [
      'knows-everything',
      sum(copies.reduce(takeMaximum)),
      'A will show this eventually, but C’s latest state hasn’t reached it yet.',
    ],
    [
      'higher-total',
      totalWithRule((local, incoming) => (sum(incoming) > sum(local) ? incoming : local)),
      'Keeping the state with the higher sum loses what only the other replica has counted.',
    ],
    [
      'only-senders-entry',
      totalWithRule((local, incoming, from) => local.with(from, incoming[from] ?? 0)),
      'This takes only the sender’s own entry, but B’s state also includes what it knows about C.',
    ],
    [
      'last-state-wins',
      totalWithRule((_, incoming) => incoming),
      'If the incoming state replaced A’s own, A’s latest counts would be lost.',
    ],
    [
      'keeps-own-state',
      totalWithRule((local) => local),
      'This is what A showed before, but a merge also picks up any higher entries from the other replica.',
    ],
    [
      'adds-senders-entry',
      totalWithRule((local, incoming, from) => [...local, incoming[from] ?? 0]),
      'This adds the sender’s own entry to A’s sum, even though A had already counted part of it.',
    ],
    [
      'adds-states',
      totalWithRule((local, incoming) => [...local, ...incoming]),
      'Adding the states together double-counts what both replicas already knew.',
    ],
  ];
}
