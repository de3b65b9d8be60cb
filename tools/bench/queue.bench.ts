import { createRandom } from '#base/random.ts';
import { type ReviewCandidates, fillSlots } from '#study/planner/time-budget.ts';
import { interleaveGroups } from '#study/planner/queue-order.ts';
import type { BenchContext } from './bench-run.ts';
import { formatRoundedNumber, type BenchResult, median, formatBenchMs } from './measure.ts';

interface QueueRequest extends ReviewCandidates {
  readonly concepts: Parameters<typeof interleaveGroups>[1];
  /** The number of cards that fit in the review. */
  readonly slots: number;
}

const CARD_COUNT = 100_000;
const CONCEPT_COUNT = 200;
/** An arbitrary study day, in days since 1970. */
const TODAY = 20_500;

/**
 * Measures how long it takes to order 100,000 due cards: on a normal day, and when all of them fit in
 * the review.
 */
export function* benchQueue({ effort: { runs, scale } }: BenchContext): Iterable<BenchResult> {
  const cardCount = CARD_COUNT * scale;
  const normalRequest = buildQueueRequest(cardCount);
  const buildRow = (labelSuffix: string, request: QueueRequest): BenchResult => ({
    what: `due queue, ${formatRoundedNumber(cardCount)} cards${labelSuffix}, in Node`,
    measured: formatBenchMs(measureMedianMs(request, 3 * runs)),
    budget: '',
  });
  yield buildRow('', normalRequest);
  yield buildRow(', all of them asked', { ...normalRequest, slots: cardCount });
}

/** Builds a request for a day on which `count` cards are due. */
function buildQueueRequest(count: number): QueueRequest {
  const random = createRandom(1);
  const randomIntBelow = (limit: number): number => Math.floor(random() * limit);
  const concepts = Array.from({ length: CONCEPT_COUNT }, (_, index) => `concept-${index}`);
  const cards = Array.from({ length: count }, (_, index) => ({
    id: `card-${index}`,
    concept: concepts[randomIntBelow(CONCEPT_COUNT)] ?? '',
  }));
  return {
    due: cards.map(({ id }) => ({
      card: id,
      dueDay: TODAY - randomIntBelow(60),
      lastDay: TODAY - 60 - randomIntBelow(60),
      memory: { stability: 1 + randomIntBelow(60), difficulty: 1 + randomIntBelow(10) },
      isSureAndWrong: random() < 0.01,
      isMissedOnLastDay: random() < 0.01,
      isSuspended: false,
      buriedUntil: null,
    })),
    concepts: {
      cards: new Map(cards.map((card) => [card.id, card])),
      deck: { lookAlikes: concepts.slice(1).map((concept, index) => [concept, concepts[index] ?? '']) },
    },
    newCards: [],
    slots: 113,
  };
}

function measureMedianMs(request: QueueRequest, runs: number): number {
  const times = Array.from({ length: runs }, () => {
    const start = performance.now();
    interleaveGroups(fillSlots(request, request.slots, TODAY), request.concepts);
    return performance.now() - start;
  });
  return median(times);
}
