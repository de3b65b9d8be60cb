import { expect, test } from 'vitest';
import { drillLevels } from '#study/assessment/drill-metadata.ts';
import { clearTheBacklog } from '#study/drills/families/clear-the-backlog.ts';
import { testFamily } from '../family-properties.ts';
import { sampleDrill } from '../sample-drill.ts';

const MAX_SIMULATED_MS = 700_000;

// Simulates the workers taking one job after another, until one of them finds that the next job hasn't arrived yet.
testFamily(clearTheBacklog, ({ workers, workMs, arrivalsPerSecond, backlog }) => {
  // Stagger the workers evenly over one job's duration, so that jobs are taken at a steady rate.
  const freeAtMs = Array.from({ length: workers }, (_, worker) => (worker * workMs) / workers);
  for (let takenCount = 0; ; takenCount++) {
    const nowMs = freeAtMs[takenCount % workers]!;
    const waitingCount = backlog + (nowMs * arrivalsPerSecond) / 1000 - takenCount;
    if (waitingCount <= 0.001) return [`${Math.round(nowMs / 1000)} seconds`];
    if (nowMs > MAX_SIMULATED_MS) return [waitingCount > backlog - 1 ? 'It never clears' : 'It is still shrinking'];
    freeAtMs[takenCount % workers] = nowMs + workMs;
  }
});

test('each level offers the wrong options that make sense for its numbers', () => {
  const wrongOptionIdsByLevel = drillLevels.map((level) => {
    const options = Array.from({ length: 200 }, (_, seed) => sampleDrill(clearTheBacklog, level, seed)).flatMap(
      (drill) => (drill.kind === 'single' ? drill.options : []),
    );
    return new Set(options.filter(({ isRight }) => !isRight).map(({ id }) => id));
  });
  const levelOneIds = ['ignores-arrivals', 'as-long-as-it-grew', 'never-clears'];
  const levelTwoIds = [...levelOneIds, 'workers-are-the-capacity', 'one-at-a-time'];
  expect(wrongOptionIdsByLevel).toEqual([
    new Set(levelOneIds),
    new Set(levelTwoIds),
    new Set([...levelTwoIds, 'usual-capacity']),
  ]);
});
