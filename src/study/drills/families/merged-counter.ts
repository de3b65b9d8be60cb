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

type Counts = readonly number[];
type Merge = readonly [from: number, to: number];

interface Counter {
  readonly copies: readonly Counts[];
  readonly merges: readonly Merge[];
  /** If the counter counts sales, this is the stock before the first one. */
  readonly stock?: number;
}

const bToA: Merge = [1, 0];
const cToA: Merge = [2, 0];
const cToB: Merge = [2, 1];

export const mergedCounter: DrillFamily<WithMistakes<Counter>> = {
  id: 'merged-counter',
  title: 'What does this counter show after these merges?',

  draw(random, level) {
    const draw = () => drawCounter(random, level);
    if (level < 3) return sampleWithMistakes(random, draw, answersOf);
    // A stock is shown as its distance from zero, and that must not give the answer away either.
    const closerCount = randomIntBetween(random, 0, 2);
    return sampleUntil(
      () => sampleWithMistakes(random, draw, answersOf),
      (drawn) => {
        const [right = 0, ...wrong] = buildAnswerOptions(answersOf(drawn), drawn.mistakes).map(({ text }) =>
          Math.abs(Number(text) - (drawn.stock ?? 0)),
        );
        return !wrong.includes(right) && wrong.filter((distance) => distance < right).length === closerCount;
      },
    );
  },

  ask(counter) {
    const { copies, merges, stock, mistakes } = counter;
    const counts = mergedBy(counter, higher);
    const [first, second] = merges.map(([from, to]) => `${serverName(to)} merges in ${serverName(from)}’s state`);
    const story = first === second ? `${first} twice` : [first, second].filter(Boolean).join(', and then ');
    const left = stock === undefined ? '' : ` That’s ${sum(counts)} sales from a stock of ${stock}.`;
    return {
      kind: 'single',
      prompt:
        stock === undefined
          ? `These replicas share a CRDT that counts likes. ${story}. What does A show now?`
          : `A shop had ${stock} pairs of shoes and counts sales in a CRDT. A replica stops selling when it sees none left. ${story}. What does A show now?`,
      grid: {
        caption: 'Each replica’s entries',
        columns: copies.map((_, copy) => serverName(copy)),
        rows: copies.map((entries, copy) => ({
          name: `Replica ${serverName(copy)}`,
          cells: toGridCells(entries),
        })),
      },
      options: buildAnswerOptions(answersOf(counter), mistakes).map((option) => ({
        ...option,
        text: shown(Number(option.text), stock),
      })),
      solution: {
        text: `A merge keeps the maximum of each entry, so A ends up with ${counts.join(' + ')} = ${sum(counts)}.${left}`,
      },
    };
  },
};

function drawCounter(random: Random, level: DrillLevel): Counter {
  const own = Array.from({ length: level === 2 ? 3 : 2 }, () =>
    level === 3 ? randomIntBetween(random, 3, 5) : randomIntBetween(random, 7, 9),
  );
  const copies = own.map((_, copy) =>
    own.map((count, entry) => count - (entry === copy ? 0 : randomIntBetween(random, 1, Math.min(4, count - 1)))),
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
  // No copy has sold more than it believed to be in stock.
  return { copies, merges: [bToA], stock: Math.max(sum(own) + randomIntBetween(random, -4, 3), ...copies.map(sum)) };
}

const sum = (counts: Counts): number => counts.reduce((total, count) => total + count, 0);
const higher = (own: Counts, sent: Counts): Counts => own.map((count, entry) => Math.max(count, sent[entry] ?? 0));

const shown = (total: number, stock?: number): string =>
  stock === undefined ? `${total} likes` : `${Math.abs(stock - total)} ${total > stock ? 'oversold' : 'in stock'}`;

type Rule = (own: Counts, sent: Counts, from: number) => Counts;

/** What copy A holds in the end if every merge follows this rule. */
const mergedBy = ({ copies, merges }: Counter, rule: Rule): Counts =>
  merges.reduce((all, [from, to]) => all.with(to, rule(all[to] ?? [], all[from] ?? [], from)), copies)[0] ?? [];

function answersOf(counter: Counter): CandidateAnswers {
  const { copies, stock } = counter;
  const by = (rule: Rule) => sum(mergedBy(counter, rule));
  const total = by(higher);
  return [
    ['merged', total, 'Everything A has heard about is counted exactly once.'],
    [
      'stops-at-zero',
      Math.min(total, stock ?? total),
      'Each replica stayed within the stock, but a merge doesn’t check their combined sales against it.',
    ],
    [
      'knows-everything',
      sum(copies.reduce(higher)),
      'A will show this eventually, but C’s latest state hasn’t reached it yet.',
    ],
    [
      'higher-total',
      by((own, sent) => (sum(sent) > sum(own) ? sent : own)),
      'Keeping the state with the higher sum loses what only the other replica has counted.',
    ],
    [
      'only-senders-entry',
      by((own, sent, from) => own.with(from, sent[from] ?? 0)),
      'This takes only the sender’s own entry, but B’s state also includes what it knows about C.',
    ],
    [
      'last-state-wins',
      by((_, sent) => sent),
      'If the incoming state replaced A’s own, A’s latest counts would be lost.',
    ],
    [
      'keeps-own-state',
      by((own) => own),
      'This is what A showed before, but a merge also picks up any higher entries from the other replica.',
    ],
    [
      'adds-senders-entry',
      by((own, sent, from) => [...own, sent[from] ?? 0]),
      'This adds the sender’s own entry to A’s sum, even though A had already counted part of it.',
    ],
    [
      'adds-states',
      by((own, sent) => [...own, ...sent]),
      'Adding the states together double-counts what both replicas already knew.',
    ],
  ];
}
