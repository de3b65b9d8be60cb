/** Lets the search and the linearizability checker take turns with those of other commits, on the same inputs. */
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

/** Where each export is now, and where it was in the first release. */
const filesOfExports = {
  raftConfig: ['protocols/raft/entry.ts', 'protocols/raft/raft-entry.ts'],
  linearizable: ['simulator/checkers/linearizable.ts', 'simulator/check/linearizable.ts'],
  register: ['simulator/checkers/specs.ts', 'simulator/check/specs.ts'],
  search: ['simulator/search.ts'],
  systemOf: ['simulator/system.ts'],
};

export async function* compareSimulators(bench: BenchContext): AsyncIterable<BenchResult> {
  const { loads, scale } = bench.effort;
  const versions = await Promise.all(
    prepareBenchVersions(bench, '6194620').map(async (version, index) => ({
      name: version.name,
      code: await bundled(version, join(bench.folder, `simulator-${index}`)),
    })),
  );
  const compare = async (what: string, run: (code: Simulator) => unknown) => {
    const time = ({ code }: (typeof versions)[number]) => {
      const start = performance.now();
      run(code);
      return performance.now() - start;
    };
    // The first turn does not count, because the code is being compiled then.
    await measureInTurns(versions, 1, time);
    return buildComparisonRows(what, await measureInTurns(versions, loads, time), (ms) => ms, { '6194620': 1 });
  };

  const limit = 50_000 * scale;
  yield* await compare(`search of Raft, ${formatRoundedNumber(limit)} states`, ({ search, systemOf, raftConfig }) => {
    const system = systemOf(raftConfig({ servers: 3 }, { fires: 2 }, ['x']), ({ network }) => network.length <= 5);
    return search(system, () => false, { limit });
  });
  for (const [count, operations, lies, unknown] of [
    [100, 85, 0.02, 0.05],
    [10, 2_000, 0, 0],
    [10, 500, 0.01, 0.01],
  ] as const) {
    const logs = logsOf(Math.ceil(count * scale), { operations, processes: 5, lies, unknown });
    const what = `linearizability, ${logs.length} logs of ${formatRoundedNumber(operations)} operations${lies > 0 ? ' with lies' : ''}`;
    yield* await compare(what, ({ linearizable, register }) => logs.map((log) => linearizable(register, log)));
  }
}

/** The first release called `succeeded` by another name, so the operations have both. */
const logsOf = (count: number, shape: HistoryOptions) =>
  Array.from({ length: count }, (_, seed) =>
    randomHistory(registerSource(5), shape, createRandom(seed)).map(({ op, ...event }) => ({
      ...event,
      op: 'succeeded' in op ? { ...op, isDone: op.succeeded } : op,
    })),
  );

/** Bundles the code as the app does, because calls between modules are slower in the runner that loads the bench. */
async function bundled({ root }: BenchVersion, outDir: string): Promise<Simulator> {
  const input = `${outDir}.mjs`;
  const exports = Object.entries(filesOfExports).map(([name, files]) => {
    const file = ['src/simulation', 'src']
      .flatMap((folder) => files.map((each) => join(root, folder, each)))
      .find((each) => existsSync(each));
    if (file === undefined) throw new Error(`The bench does not know where ${root} has ${name}.`);
    // The releases up to 3c1a735d have another name for `raftConfig`.
    const exported = name === 'raftConfig' && !readFileSync(file, 'utf8').includes(name) ? 'raftSetup' : name;
    return `export { ${exported} as ${name} } from ${JSON.stringify(normalizePath(file))};`;
  });
  writeFileSync(input, exports.join('\n'));
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    build: {
      outDir,
      ssr: true,
      target: 'es2022',
      rolldownOptions: { input, output: { format: 'cjs', entryFileNames: 'index.cjs' } },
    },
  });
  return createRequire(input)(join(outDir, 'index.cjs')) as Simulator;
}
