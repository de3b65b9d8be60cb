import type { LogEvent } from '#study/progress/log/event.ts';
import { applyEventToRow } from '#study/progress/projections/projections.ts';
import { replayLog } from '#study/progress/projections/replay.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { hashText, createRandom } from '#base/random.ts';
import { computeDueDay, computeMemoryDigest } from '#study/scheduling/card-schedule.ts';
import { fsrs } from '#study/scheduling/fsrs.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import type { BenchContext } from './bench-run.ts';
import { formatRoundedNumber, type BenchResult, formatBenchMs } from './measure.ts';

const DAY_MS = 86_400_000;
const START_MS = Date.UTC(2026, 0, 1, 12);
const RETENTION = 0.9;

/** A log of reviews, as the app would have written it. Each due day is computed from the memory at that time. */
function reviewHistory(reviews: number, cards: number): readonly LogEvent[] {
  const random = createRandom(hashText('replay'));
  const rows = new Map<string, CardRow>();
  return Array.from({ length: reviews }, (_, index) => {
    const card = `card-${index % cards}`;
    const at = START_MS + Math.floor(index / cards) * 9 * DAY_MS + (index % cards) * 5000;
    const before = rows.get(card) ?? { card, memory: null, lastDay: null, latestDay: null, reps: 0 };
    const grade: Grade = random() < 0.12 ? 'again' : random() < 0.2 ? 'hard' : 'good';
    const event = {
      id: `bench-${index + 1}-n`,
      device: 'bench',
      seq: index + 1,
      at,
      offset: 60,
      tick: at,
      kind: 'cardGraded',
      card,
      major: 1,
      during: 'review',
      elapsedMs: 5000,
      grade,
      dueDay: computeDueDay(fsrs, before, toStudyDay({ at, offset: 60 }), grade, RETENTION),
      memoryBefore: computeMemoryDigest(before),
      retention: RETENTION,
    } as const;
    rows.set(card, applyEventToRow('card', card, rows.get(card), event, fsrs));
    return event;
  });
}

/** A log with twenty reviews of each card, sorted by id, as the database returns it. */
const storedHistory = (reviews: number): readonly LogEvent[] =>
  reviewHistory(reviews, reviews / 20).toSorted((one, other) => (one.id < other.id ? -1 : 1));

/** Measures how long it takes to compute all rows from this many reviews, as the best of three runs. */
function replayMs(reviews: number): number {
  const events = storedHistory(reviews);
  const times = Array.from({ length: 3 }, () => {
    const from = performance.now();
    replayLog(events, fsrs);
    return performance.now() - from;
  });
  return Math.min(...times);
}

export function benchReplay({ effort: { scale } }: BenchContext): readonly BenchResult[] {
  const reviews = 100_000 * scale;
  const what = `replay of ${formatRoundedNumber(reviews)} reviews, in Node`;
  return [{ what, measured: formatBenchMs(replayMs(reviews)), budget: '' }];
}
