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
  /** How many times a loop makes the call. */
  readonly times: number;
  /** The names of the calls whose responses this call has to wait for. */
  readonly needs: readonly string[];
}
interface Page {
  readonly calls: readonly Call[];
}

/** Asks how long a page takes to load when some of its calls depend on others. The answer is the critical path. */
export const timeAPage: DrillFamily<WithMistakes<Page>> = {
  id: 'time-a-page',
  title: 'How long does this page take to load?',

  draw: (random, level) => sampleWithMistakes(random, () => drawPage(random, level), listAnswers),

  ask({ calls, mistakes }) {
    const chain = findSlowestChain(calls);
    const loopedCall = calls.find(({ times }) => times > 1);
    const terms = chain.map(({ times, roundTripMs }) => (times > 1 ? `${times} × ${roundTripMs}` : roundTripMs));
    return {
      kind: 'single',
      prompt: `A page starts each call as soon as the responses it depends on have arrived.${loopedCall ? ` Call ${loopedCall.name} runs ${loopedCall.times} times, one after another.` : ''} How long until all the calls finish?`,
      grid: buildGrid(calls, []),
      options: buildAnswerOptions(listAnswers({ calls }), mistakes, ' ms'),
      solution: {
        text: `Calls ${formatNames(chain)} have to run one after another, which takes ${terms.join(' + ')} = ${sumDurationsMs(chain)} ms.${chain.length < calls.length ? ' Everything else runs in parallel.' : ''}`,
        grid: buildGrid(calls, chain),
      },
    };
  },
};

function drawPage(random: Random, level: DrillLevel): Page {
  const names = Array.from({ length: level === 1 ? 3 : 4 }, (_, index) => serverName(index));
  // At level 3, one call runs in a loop. At other levels, -1 matches no call.
  const loopIndex = level === 3 ? randomIntBetween(random, 1, 3) : -1;
  const drawCall = (name: string, index: number): Call => ({
    name,
    roundTripMs:
      index === loopIndex
        ? randomIntBetween(random, 2, 8)
        : 10 * randomIntBetween(random, level === 1 || index === 0 ? 10 : 3, 16),
    times: index === loopIndex ? 10 * randomIntBetween(random, 2, 4) : 1,
    // A call depends on at most one earlier call at level 1, and otherwise on at most two.
    needs: names
      .slice(0, index)
      .filter(() => random() < 0.45)
      .slice(level === 1 ? -1 : -2),
  });
  return {
    calls: sampleUntil(
      () => names.map(drawCall),
      // The slowest chain must have two or three calls.
      (calls) => [2, 3].includes(findSlowestChain(calls).length),
    ),
  };
}

const formatNames = (calls: readonly Call[]) => formatList(calls.map(({ name }) => name));
const sumDurationsMs = (calls: readonly Call[]) =>
  calls.reduce((total, call) => total + call.times * call.roundTripMs, 0);
const pickSlowest = (chains: readonly (readonly Call[])[]) =>
  chains.toSorted((a, b) => sumDurationsMs(b) - sumDurationsMs(a))[0] ?? [];

/**
 * Returns the slowest chain of dependent calls that ends with one of `finalCalls`, first call first. The recursion ends
 * at a call that needs nothing.
 */
const findSlowestChain = (calls: readonly Call[], finalCalls = calls): readonly Call[] =>
  pickSlowest(
    finalCalls.map((finalCall) =>
      findSlowestChain(
        calls,
        calls.filter(({ name }) => finalCall.needs.includes(name)),
      ).concat(finalCall),
    ),
  );

function listAnswers({ calls }: Page): CandidateAnswers {
  const chain = findSlowestChain(calls);
  const chainToLastCall = findSlowestChain(calls, calls.slice(-1));
  return [
    ['slowest-chain', sumDurationsMs(chain), 'The page takes as long as its slowest chain of calls.'],
    [
      'loop-is-one-trip',
      sumDurationsMs(findSlowestChain(calls.map((call) => ({ ...call, times: 1 })))),
      'This counts the loop as one round trip, but each call in the loop waits for the one before it.',
    ],
    [
      'all-in-a-row',
      sumDurationsMs(calls),
      'This adds up all the calls, but calls that don’t depend on each other can run in parallel.',
    ],
    [
      'all-at-once',
      sumDurationsMs(pickSlowest(calls.map((call) => [call]))),
      `This assumes that all the calls start together, but ${formatNames(chain.slice(1))} must wait for a response first.`,
    ],
    [
      'last-call-ends-last',
      sumDurationsMs(chainToLastCall),
      `Call ${formatNames(calls.slice(-1))} is done by then, but ${formatNames(chain.slice(-1))} isn’t.`,
    ],
    [
      'trip-is-one-way',
      2 * sumDurationsMs(chain),
      'This doubles each call’s time, but a round trip already includes the response.',
    ],
  ];
}

const buildGrid = (calls: readonly Call[], highlightedCalls: readonly Call[]) => ({
  caption: 'The calls (the work itself takes no time)',
  columns: ['Round trip', 'Needs'],
  rows: calls.map((call) => ({
    name: call.name,
    cells: toGridCells(
      [`${call.roundTripMs} ms`, formatList(call.needs) || 'nothing'],
      highlightedCalls.includes(call),
    ),
  })),
});
