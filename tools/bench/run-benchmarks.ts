import type { BenchContext, Benchmark } from './bench-run.ts';
import { formatBenchResult } from './measure.ts';

/** A part that has no new result for this long is waiting for something that will not come. */
const LONGEST_SILENCE_MS = 1_800_000;

/** Runs the parts one after the other, and prints each result when it is ready. Returns the names of those that failed. */
export async function runBenchmarks(
  parts: readonly (readonly [string, Benchmark])[],
  bench: BenchContext,
  print: (text: string) => void,
): Promise<readonly string[]> {
  const failed: string[] = [];
  for (const [name, part] of parts) {
    const startedMs = performance.now();
    print(`\n${name}`);
    try {
      await runPart(part, bench, print);
      print(`  (${((performance.now() - startedMs) / 1000).toFixed(0)} s)`);
    } catch (error) {
      failed.push(name);
      print(`  FAILED: ${(error instanceof Error && error.stack) || String(error)}`);
    }
  }
  return failed;
}

async function runPart(part: Benchmark, bench: BenchContext, print: (text: string) => void): Promise<void> {
  const results = (async function* () {
    yield* await part(bench);
  })();
  for (let count = 0; ; count++) {
    const next = await inTime(results.next());
    if (next.done && count === 0) throw new Error('It measured nothing.');
    if (next.done) return;
    print(formatBenchResult(next.value));
  }
}

function inTime<Value>(work: Promise<Value>): Promise<Value> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error('It had no result for half an hour.')), LONGEST_SILENCE_MS);
    void work.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
