import { expect, test } from 'vitest';
import { drillLevels } from '#study/assessment/drill-metadata.ts';
import { clearTheBacklog } from '#study/drills/families/clear-the-backlog.ts';
import { testFamily } from '../family-properties.ts';
import { sampleDrill } from '../sample-drill.ts';

const WATCHED_MS = 700_000;

// Lets the workers take one job after another, until one of them finds that the next job has not arrived yet.
testFamily(clearTheBacklog, ({ workers, workMs, arrivalsPerSecond, backlog }) => {
  const freeAtMs = Array.from({ length: workers }, (_, worker) => (worker * workMs) / workers);
  for (let taken = 0; ; taken++) {
    const nowMs = freeAtMs[taken % workers]!;
    const waiting = backlog + (nowMs * arrivalsPerSecond) / 1000 - taken;
    if (waiting <= 0.001) return [`${Math.round(nowMs / 1000)} seconds`];
    if (nowMs > WATCHED_MS) return [waiting > backlog - 1 ? 'It never clears' : 'It is still shrinking'];
    freeAtMs[taken % workers] = nowMs + workMs;
  }
});

test('each level offers the mistakes that its figures allow', () => {
  const wrongAt = drillLevels.map((level) => {
    const options = Array.from({ length: 200 }, (_, seed) => sampleDrill(clearTheBacklog, level, seed)).flatMap(
      (drill) => (drill.kind === 'single' ? drill.options : []),
    );
    return new Set(options.filter(({ isRight }) => !isRight).map(({ id }) => id));
  });
  const first = ['ignores-arrivals', 'as-long-as-it-grew', 'never-clears'];
  const second = [...first, 'workers-are-the-capacity', 'one-at-a-time'];
  expect(wrongAt).toEqual([new Set(first), new Set(second), new Set([...second, 'usual-capacity'])]);
});
