import type { BenchContext, Benchmark } from './bench-run.ts';
import { formatBenchResult } from './measure.ts';

/** A benchmark that produces no new result for this long is assumed to have hung. */
const RESULT_TIMEOUT_MS = 1_800_000;

/**
 * Runs the benchmarks in sequence, and prints each result as soon as it's ready. Returns the names of those that
 * failed.
 */
export async function runBenchmarks(
  benchmarks: readonly (readonly [string, Benchmark])[],
  context: BenchContext,
  print: (text: string) => void,
): Promise<readonly string[]> {
  const failedNames: string[] = [];
  for (const [name, benchmark] of benchmarks) {
    const startedMs = performance.now();
    print(`\n${name}`);
    try {
      await runBenchmark(benchmark, context, print);
      print(`  (${((performance.now() - startedMs) / 1000).toFixed(0)} s)`);
    } catch (error) {
      failedNames.push(name);
      print(`  FAILED: ${(error instanceof Error && error.stack) || String(error)}`);
    }
  }
  return failedNames;
}

async function runBenchmark(benchmark: Benchmark, context: BenchContext, print: (text: string) => void): Promise<void> {
  // Whatever kind of iterable or promise the benchmark returns, turn it into one async iterator.
  const results = (async function* () {
    yield* await benchmark(context);
  })();
  // Pull the results one at a time, so that the timeout applies to each result instead of the whole benchmark.
  for (let count = 0; ; count++) {
    const next = await withTimeout(results.next());
    if (next.done && count === 0) throw new Error('It measured nothing.');
    if (next.done) return;
    print(formatBenchResult(next.value));
  }
}

function withTimeout<Value>(promise: Promise<Value>): Promise<Value> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error('It had no result for half an hour.')), RESULT_TIMEOUT_MS);
    void promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
