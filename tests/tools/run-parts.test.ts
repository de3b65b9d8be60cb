import { afterEach, expect, test, vi } from 'vitest';
import type { BenchContext, Benchmark } from '#tools/bench/bench-run.ts';
import { runBenchmarks } from '#tools/bench/run-benchmarks.ts';

const bench: BenchContext = { root: '', folder: '', effort: { loads: 1, grades: 1, runs: 1, scale: 1 } };
const result = (what: string) => ({ what, measured: '1 ms', budget: '' });

afterEach(() => vi.useRealTimers());

test('a result is printed before the next one is measured, and stays if the part fails after it', async () => {
  const printed: string[] = [];
  let printedMeanwhile = '';
  const broken: Benchmark = function* () {
    yield result('first');
    printedMeanwhile = printed.join('\n');
    throw new Error('no such button');
  };
  const parts = Object.entries({ broken, sound: async () => [result('last')] });
  expect(await runBenchmarks(parts, bench, (text) => printed.push(text))).toEqual(['broken']);
  expect(printedMeanwhile).toMatch(/first +1 ms$/);
  expect(printed.join('\n')).toMatch(/FAILED: Error: no such button.*last +1 ms/s);
});

test('a part that hangs or measures nothing fails, and the others still run', async () => {
  vi.useFakeTimers();
  const parts: Record<string, Benchmark> = {
    hanging: () => new Promise(() => {}),
    empty: () => [],
    sound: () => [result('last')],
  };
  const failed = runBenchmarks(Object.entries(parts), bench, () => {});
  await vi.runAllTimersAsync();
  expect(await failed).toEqual(['hanging', 'empty']);
});
