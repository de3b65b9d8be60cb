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

/**
 * Builds a log of reviews as the app would have written it. Each due day is computed from the card's memory at that
 * time.
 */
function buildReviewLog(reviewCount: number, cardCount: number): readonly LogEvent[] {
  const random = createRandom(hashText('replay'));
  const rows = new Map<string, CardRow>();
  return Array.from({ length: reviewCount }, (_, index) => {
    const card = `card-${index % cardCount}`;
    // The log cycles through the cards, five seconds apart, and starts a new cycle every nine days.
    const timeMs = START_MS + Math.floor(index / cardCount) * 9 * DAY_MS + (index % cardCount) * 5000;
    const previousRow = rows.get(card) ?? { card, memory: null, lastDay: null, latestDay: null, reps: 0 };
    const grade: Grade = random() < 0.12 ? 'again' : random() < 0.2 ? 'hard' : 'good';
    const event = {
      id: `bench-${index + 1}-n`,
      device: 'bench',
      seq: index + 1,
      at: timeMs,
      offset: 60,
      tick: timeMs,
      kind: 'cardGraded',
      card,
      major: 1,
      during: 'review',
      elapsedMs: 5000,
      grade,
      dueDay: computeDueDay(fsrs, previousRow, toStudyDay({ at: timeMs, offset: 60 }), grade, RETENTION),
      memoryBefore: computeMemoryDigest(previousRow),
      retention: RETENTION,
    } as const;
    rows.set(card, applyEventToRow('card', card, rows.get(card), event, fsrs));
    return event;
  });
}

/** Builds a log with twenty reviews of each card, sorted by ID as the database would return it. */
const buildStoredLog = (reviewCount: number): readonly LogEvent[] =>
  buildReviewLog(reviewCount, reviewCount / 20).toSorted((a, b) => (a.id < b.id ? -1 : 1));

/** Measures how long it takes to compute all rows from this many reviews. Returns the best of three runs. */
function measureReplayMs(reviewCount: number): number {
  const events = buildStoredLog(reviewCount);
  const times = Array.from({ length: 3 }, () => {
    const start = performance.now();
    replayLog(events, fsrs);
    return performance.now() - start;
  });
  return Math.min(...times);
}

export function benchReplay({ effort: { scale } }: BenchContext): readonly BenchResult[] {
  const reviewCount = 100_000 * scale;
  const what = `replay of ${formatRoundedNumber(reviewCount)} reviews, in Node`;
  return [{ what, measured: formatBenchMs(measureReplayMs(reviewCount)), budget: '' }];
}
