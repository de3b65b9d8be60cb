import { formatList } from '#base/format-list.ts';
import type { Random } from '#base/random.ts';
import {
  sampleWithMistakes,
  buildAnswerOptions,
  type CandidateAnswers,
  type WithMistakes,
} from '../candidate-answers.ts';
import { toGridCells } from '../cells.ts';
import { randomIntBetween, sampleUntil } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';
import { serverName } from '../server-name.ts';

interface Call {
  readonly name: string;
  readonly roundTripMs: number;
  /** How often a loop makes the call. */
  readonly times: number;
  readonly needs: readonly string[];
}
interface Page {
  readonly calls: readonly Call[];
}

export const timeAPage: DrillFamily<WithMistakes<Page>> = {
  id: 'time-a-page',
  title: 'How long does this page take to load?',

  draw: (random, level) => sampleWithMistakes(random, () => drawPage(random, level), answersOf),

  ask({ calls, mistakes }) {
    const chain = slowestChain(calls);
    const loop = calls.find(({ times }) => times > 1);
    const terms = chain.map(({ times, roundTripMs }) => (times > 1 ? `${times} × ${roundTripMs}` : roundTripMs));
    return {
      kind: 'single',
      prompt: `A page starts each call as soon as the responses it depends on have arrived.${loop ? ` Call ${loop.name} runs ${loop.times} times, one after another.` : ''} How long until all the calls finish?`,
      grid: gridOf(calls, []),
      options: buildAnswerOptions(answersOf({ calls }), mistakes, ' ms'),
      solution: {
        text: `Calls ${namesOf(chain)} have to run one after another, which takes ${terms.join(' + ')} = ${totalMs(chain)} ms.${chain.length < calls.length ? ' Everything else runs in parallel.' : ''}`,
        grid: gridOf(calls, chain),
      },
    };
  },
};

function drawPage(random: Random, level: DrillLevel): Page {
  const names = Array.from({ length: level === 1 ? 3 : 4 }, (_, call) => serverName(call));
  const loopAt = level === 3 ? randomIntBetween(random, 1, 3) : -1;
  const drawCall = (name: string, at: number): Call => ({
    name,
    roundTripMs:
      at === loopAt
        ? randomIntBetween(random, 2, 8)
        : 10 * randomIntBetween(random, level === 1 || at === 0 ? 10 : 3, 16),
    times: at === loopAt ? 10 * randomIntBetween(random, 2, 4) : 1,
    needs: names
      .slice(0, at)
      .filter(() => random() < 0.45)
      .slice(level === 1 ? -1 : -2),
  });
  return {
    calls: sampleUntil(
      () => names.map(drawCall),
      (calls) => [2, 3].includes(slowestChain(calls).length),
    ),
  };
}

const namesOf = (calls: readonly Call[]) => formatList(calls.map(({ name }) => name));
const totalMs = (calls: readonly Call[]) => calls.reduce((total, call) => total + call.times * call.roundTripMs, 0);
const slowestOf = (chains: readonly (readonly Call[])[]) =>
  chains.toSorted((one, other) => totalMs(other) - totalMs(one))[0] ?? [];

/** The slowest chain of calls that ends with one of `ends`. */
const slowestChain = (calls: readonly Call[], ends = calls): readonly Call[] =>
  slowestOf(
    ends.map((end) =>
      slowestChain(
        calls,
        calls.filter(({ name }) => end.needs.includes(name)),
      ).concat(end),
    ),
  );

function answersOf({ calls }: Page): CandidateAnswers {
  const chain = slowestChain(calls);
  const toLast = slowestChain(calls, calls.slice(-1));
  return [
    ['slowest-chain', totalMs(chain), 'The page takes as long as its slowest chain of calls.'],
    [
      'loop-is-one-trip',
      totalMs(slowestChain(calls.map((call) => ({ ...call, times: 1 })))),
      'This counts the loop as one round trip, but each call in the loop waits for the one before it.',
    ],
    [
      'all-in-a-row',
      totalMs(calls),
      'This adds up all the calls, but calls that don’t depend on each other can run in parallel.',
    ],
    [
      'all-at-once',
      totalMs(slowestOf(calls.map((call) => [call]))),
      `This assumes that all the calls start together, but ${namesOf(chain.slice(1))} must wait for a response first.`,
    ],
    [
      'last-call-ends-last',
      totalMs(toLast),
      `Call ${namesOf(calls.slice(-1))} is done by then, but ${namesOf(chain.slice(-1))} isn’t.`,
    ],
    [
      'trip-is-one-way',
      2 * totalMs(chain),
      'This doubles each call’s time, but a round trip already includes the response.',
    ],
  ];
}

const gridOf = (calls: readonly Call[], highlighted: readonly Call[]) => ({
  caption: 'The calls (the work itself takes no time)',
  columns: ['Round trip', 'Needs'],
  rows: calls.map((call) => ({
    name: call.name,
    cells: toGridCells([`${call.roundTripMs} ms`, formatList(call.needs) || 'nothing'], highlighted.includes(call)),
  })),
});
