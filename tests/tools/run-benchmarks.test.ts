import { afterEach, expect, test, vi } from 'vitest';
import type { BenchContext, Benchmark } from '#tools/bench/bench-run.ts';
import { runBenchmarks } from '#tools/bench/run-benchmarks.ts';

const bench: BenchContext = { root: '', tempFolder: '', effort: { turns: 1, scale: 1 } };
const buildResult = (what: string) => ({ what, measured: '1 ms', budget: '' });

afterEach(() => vi.useRealTimers());

test('a result is printed before the next one is measured, even if the benchmark fails afterwards', async () => {
  const output: string[] = [];
  let outputBeforeFailure = '';
  const brokenBenchmark: Benchmark = function* () {
    yield buildResult('first');
    outputBeforeFailure = output.join('\n');
    throw new Error('no such button');
  };
  const benchmarks = Object.entries({ broken: brokenBenchmark, sound: async () => [buildResult('last')] });
  expect(await runBenchmarks(benchmarks, bench, (text) => output.push(text))).toEqual(['broken']);
  expect(outputBeforeFailure).toMatch(/first +1 ms$/);
  expect(output.join('\n')).toMatch(/FAILED: Error: no such button.*last +1 ms/s);
});

test('a benchmark that hangs or measures nothing fails, and the others still run', async () => {
  vi.useFakeTimers();
  const benchmarks: Record<string, Benchmark> = {
    hanging: () => new Promise(() => {}),
    empty: () => [],
    sound: () => [buildResult('last')],
  };
  const failedNames = runBenchmarks(Object.entries(benchmarks), bench, () => {});
  await vi.runAllTimersAsync();
  expect(await failedNames).toEqual(['hanging', 'empty']);
});
