/**
 * `npm run bench` measures speed and size, and prints each figure beside its budget. It never fails, because times
 * depend on the machine. `--quick` makes fewer runs, and other arguments choose benchmarks by name.
 */
import { mkdirSync } from 'node:fs';
import { cpus, loadavg } from 'node:os';
import { join } from 'node:path';
import { removeProfiles } from '#tests/support/browser-profile.ts';
import { dist, ensureDist } from '#tests/support/built-site.ts';
import type { Bench } from './bench-run.ts';
import { benchBytes } from './bytes.bench.ts';
import { benchGrading } from './grading.bench.ts';
import { benchInBrowser } from './in-browser.bench.ts';
import { benchLearners } from './learners.bench.ts';
import { benchPages } from './pages.bench.ts';
import { type Measured, milliseconds, type Patience, table } from './measure.ts';
import { benchProofs } from './proofs.bench.ts';
import { benchQueue } from './queue.bench.ts';
import { benchRelaunch } from './relaunch.bench.ts';
import { benchReplay } from './replay.bench.ts';
import { benchSimulator } from './simulator.bench.ts';
import { benchTable } from './table.bench.ts';

const many: Patience = { loads: 5, grades: 30 };
const few: Patience = { loads: 1, grades: 10 };

const simulatorBudgets = [
  ['timed run of Raft', '≥ 500,000 events/s'],
  ['search, Raft', '≥ 150,000 edges/s'],
] as const;

const benches: Readonly<Record<string, (bench: Bench) => Promise<readonly Measured[]>>> = {
  bytes: async () => benchBytes(dist),
  pages: benchPages,
  relaunch: benchRelaunch,
  grading: benchGrading,
  table: benchTable,
  queue: async () => inNode(benchQueue()),
  learners: benchLearners,
  simulator: async () =>
    benchSimulator().map(({ name, value, unit }) => ({
      what: name,
      measured: unit === 'ms' ? milliseconds(value) : `${Math.round(value).toLocaleString('en')} ${unit}`,
      budget: simulatorBudgets.find(([begins]) => name.startsWith(begins))?.[1] ?? '',
    })),
  replay: async () => inNode(benchReplay()),
  browser: benchInBrowser,
  proofs: benchProofs,
};

export async function main(root: string): Promise<number> {
  const words = process.argv.slice(3);
  const chosen = words.filter((word) => !word.startsWith('-'));
  const unknown = chosen.filter((name) => !Object.hasOwn(benches, name));
  if (unknown.length > 0) {
    console.error(`There is no bench ${unknown.join(', ')}; there are ${Object.keys(benches).join(', ')}.`);
    return 1;
  }
  ensureDist();
  const folder = join(root, 'node_modules/.cache/quorum-bench');
  await removeProfiles(folder);
  mkdirSync(folder, { recursive: true });
  const busyBefore = minuteLoad();
  const rows: Measured[] = [];
  try {
    for (const [name, run] of Object.entries(benches)) {
      if (chosen.length > 0 && !chosen.includes(name)) continue;
      console.error(`${name} …`);
      rows.push(...(await run({ root, folder, patience: words.includes('--quick') ? few : many })));
    }
  } finally {
    await removeProfiles(folder);
  }
  const busy = `load ${busyBefore} before, ${minuteLoad()} after`;
  console.log(
    `\n${cpus().length} × ${cpus()[0]?.model ?? 'unknown processor'}, Node ${process.version}, ${busy}\n\n${table(rows)}`,
  );
  return 0;
}

/**
 * The average number of tasks that wanted a processor in the last minute. If other programs were busy, the times say
 * little.
 */
const minuteLoad = (): string => (loadavg()[0] ?? 0).toFixed(1);

type Value = { readonly name: string; readonly value: number };

const inNode = (values: readonly Value[]): readonly Measured[] =>
  values.map(({ name, value }) => ({ what: `${name}, in Node`, measured: milliseconds(value), budget: '' }));
