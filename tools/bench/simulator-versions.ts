/** Compares the search and the linearizability checker with those of other commits, taking turns on the same inputs. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { build, normalizePath } from 'vite';
import { createRandom } from '#base/random.ts';
import type * as Raft from '#simulation/protocols/raft/entry.ts';
import type * as Checker from '#simulation/simulator/checkers/linearizable.ts';
import type * as Specs from '#simulation/simulator/checkers/specs.ts';
import type * as Search from '#simulation/simulator/search.ts';
import type * as Systems from '#simulation/simulator/system.ts';
import {
  randomHistory,
  registerSource,
  type HistoryOptions,
} from '#tests/simulation/simulator/checkers/random-history.ts';
import type { BenchContext } from './bench-run.ts';
import { formatRoundedNumber, type BenchResult } from './measure.ts';
import { buildComparisonRows, measureInTurns } from './turns.ts';
import { type BenchVersion, prepareBenchVersions } from './versions.ts';

type Simulator = typeof Raft & typeof Checker & typeof Specs & typeof Search & typeof Systems;

/** The files to look in for each export: where it is now, and where it was in the first release. */
const filesByExport = {
  raftConfig: ['protocols/raft/entry.ts', 'protocols/raft/raft-entry.ts'],
  linearizable: ['simulator/checkers/linearizable.ts', 'simulator/check/linearizable.ts'],
  register: ['simulator/checkers/specs.ts', 'simulator/check/specs.ts'],
  search: ['simulator/search.ts'],
  systemOf: ['simulator/system.ts'],
};

export async function* compareSimulators(bench: BenchContext): AsyncIterable<BenchResult> {
  const { loads, scale } = bench.effort;
  // The default baseline, 6194620, is the first release.
  const versions = await Promise.all(
    prepareBenchVersions(bench, '6194620').map(async (version, index) => ({
      name: version.name,
      code: await bundleSimulator(version, join(bench.tempFolder, `simulator-${index}`)),
    })),
  );
  const compare = async (what: string, run: (simulator: Simulator) => unknown) => {
    const timeVersion = ({ code }: (typeof versions)[number]) => {
      const start = performance.now();
      run(code);
      return performance.now() - start;
    };
    // A warm-up turn that isn't counted, because the code is still being JIT-compiled.
    await measureInTurns(versions, 1, timeVersion);
    return buildComparisonRows(what, await measureInTurns(versions, loads, timeVersion), (ms) => ms, { '6194620': 1 });
  };

  const limit = 50_000 * scale;
  yield* await compare(`search of Raft, ${formatRoundedNumber(limit)} states`, ({ search, systemOf, raftConfig }) => {
    const system = systemOf(raftConfig({ servers: 3 }, { fires: 2 }, ['x']), ({ network }) => network.length <= 5);
    // The goal never matches, so the search only stops at the limit or when it runs out of states.
    return search(system, () => false, { limit });
  });
  // Each row has the number of histories, the operations in each, the fraction of wrong responses, and the fraction of
  // operations that fail or have an unknown outcome.
  for (const [historyCount, operations, lies, unknown] of [
    [100, 85, 0.02, 0.05],
    [10, 2_000, 0, 0],
    [10, 500, 0.01, 0.01],
  ] as const) {
    const histories = generateHistories(Math.ceil(historyCount * scale), { operations, processes: 5, lies, unknown });
    const what = `linearizability, ${histories.length} logs of ${formatRoundedNumber(operations)} operations${lies > 0 ? ' with lies' : ''}`;
    yield* await compare(what, ({ linearizable, register }) =>
      histories.map((history) => linearizable(register, history)),
    );
  }
}

/** In the first release, the `succeeded` field was called `isDone`, so each operation gets both. */
const generateHistories = (count: number, options: HistoryOptions) =>
  Array.from({ length: count }, (_, seed) =>
    randomHistory(registerSource(5), options, createRandom(seed)).map(({ op, ...event }) => ({
      ...event,
      op: 'succeeded' in op ? { ...op, isDone: op.succeeded } : op,
    })),
  );

/**
 * Bundles the code as the app's build does, because calls between modules are slower in the module runner that loads
 * the benchmarks.
 */
async function bundleSimulator({ root }: BenchVersion, outDir: string): Promise<Simulator> {
  const entryFile = `${outDir}.mjs`;
  const exportLines = Object.entries(filesByExport).map(([name, files]) => {
    const file = ['src/simulation', 'src']
      .flatMap((folder) => files.map((relativePath) => join(root, folder, relativePath)))
      .find((candidate) => existsSync(candidate));
    if (file === undefined) throw new Error(`The bench does not know where ${root} has ${name}.`);
    // Releases up to 3c1a735d export `raftConfig` as `raftSetup`.
    const exportedName = name === 'raftConfig' && !readFileSync(file, 'utf8').includes(name) ? 'raftSetup' : name;
    return `export { ${exportedName} as ${name} } from ${JSON.stringify(normalizePath(file))};`;
  });
  writeFileSync(entryFile, exportLines.join('\n'));
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    build: {
      outDir,
      ssr: true,
      target: 'es2022',
      rolldownOptions: { input: entryFile, output: { format: 'cjs', entryFileNames: 'index.cjs' } },
    },
  });
  return createRequire(entryFile)(join(outDir, 'index.cjs')) as Simulator;
}
