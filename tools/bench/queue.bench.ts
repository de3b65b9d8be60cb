import { createRandom } from '#base/random.ts';
import { type ReviewCandidates, fillSlots } from '#study/planner/time-budget.ts';
import { interleaveGroups } from '#study/planner/queue-order.ts';
import type { BenchContext } from './bench-run.ts';
import { formatRoundedNumber, type BenchResult, median, formatBenchMs } from './measure.ts';

interface QueueRequest extends ReviewCandidates {
  readonly concepts: Parameters<typeof interleaveGroups>[1];
  readonly slots: number;
}

const CARDS = 100_000;
const CONCEPTS = 200;
const TODAY = 20_500;

/**
 * Measures how long it takes to order 100,000 due cards: on a usual day, after a pause, and if all of them are asked.
 */
export function* benchQueue({ effort: { runs, scale } }: BenchContext): Iterable<BenchResult> {
  const cards = CARDS * scale;
  const usual = requestOf(cards);
  const row = (when: string, request: QueueRequest): BenchResult => ({
    what: `due queue, ${formatRoundedNumber(cards)} cards${when}, in Node`,
    measured: formatBenchMs(medianMs(request, 3 * runs)),
    budget: '',
  });
  yield row('', usual);
  yield row(', after a pause', { ...usual, isGentle: true });
  yield row(', all of them asked', { ...usual, slots: cards });
}

/** A request for a day on which this many cards are due. */
function requestOf(count: number): QueueRequest {
  const random = createRandom(1);
  const below = (limit: number): number => Math.floor(random() * limit);
  const concepts = Array.from({ length: CONCEPTS }, (_, index) => `concept-${index}`);
  const cards = Array.from({ length: count }, (_, index) => ({
    id: `card-${index}`,
    concept: concepts[below(CONCEPTS)] ?? '',
  }));
  return {
    due: cards.map(({ id }) => ({
      card: id,
      dueDay: TODAY - below(60),
      lastDay: TODAY - 60 - below(60),
      memory: { stability: 1 + below(60), difficulty: 1 + below(10) },
      isSureAndWrong: random() < 0.01,
      isSuspended: false,
      buriedUntil: null,
    })),
    concepts: {
      cards: new Map(cards.map((card) => [card.id, card])),
      deck: { lookAlikes: concepts.slice(1).map((concept, index) => [concept, concepts[index] ?? '']) },
    },
    fresh: [],
    slots: 113,
  };
}

function medianMs(request: QueueRequest, runs: number): number {
  const times = Array.from({ length: runs }, () => {
    const start = performance.now();
    interleaveGroups(fillSlots(request, request.slots, TODAY), request.concepts);
    return performance.now() - start;
  });
  return median(times);
}
