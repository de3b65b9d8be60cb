/**
 * `npm run bench` measures speed and size, and prints each figure beside its budget. It fails if a part is broken, but
 * never because of a time, which depends on the machine. `--quick` makes fewer runs, `--short` also uses small inputs
 * and only shows that every part works, and other arguments choose parts by name. `--against <commit>`, which
 * may be repeated, names the commits to take turns with, and `--alone` measures only this version.
 */
import { mkdirSync } from 'node:fs';
import { cpus, loadavg } from 'node:os';
import { basename, join } from 'node:path';
import { removeProfiles } from '#tests/support/browser-profile.ts';
import { ensureDist } from '#tests/support/built-site.ts';
import { resolveCommit } from '#tests/support/other-commits.ts';
import { getBenchLaunchOptions } from './bench-run.ts';
import { formatBenchResult, type BenchEffort } from './measure.ts';
import { allBenchmarks } from './benchmarks.ts';
import { runBenchmarks } from './run-benchmarks.ts';

/** With 13 turns, a build has differed from itself by 7%, so a tenth needs about twice as many to show. */
const full: BenchEffort = { loads: 25, grades: 30, runs: 3, scale: 1 };
const flags: Readonly<Record<string, BenchEffort>> = {
  '--quick': { loads: 1, grades: 10, runs: 1, scale: 1 },
  '--short': { loads: 1, grades: 3, runs: 1, scale: 0.02 },
};

export async function main(root: string): Promise<number> {
  const given = process.argv.slice(3).flatMap((word) => word.split(/(?<=^--against)=/));
  const commits = given.flatMap((word, index) => (word === '--against' ? [given[index + 1] ?? ''] : []));
  const words = given.filter((_, index) => given[index - 1] !== '--against');
  const missing = commits.find((commit) => resolveCommit(commit) === undefined);
  if (missing !== undefined) {
    console.error(`--against needs a commit, and the history of this repository has no "${missing}".`);
    return 1;
  }
  const known = [...Object.keys(allBenchmarks), ...Object.keys(flags), '--against', '--alone'];
  const unknown = words.filter((word) => !known.includes(word));
  if (unknown.length > 0) {
    console.error(`The bench does not know ${unknown.join(', ')}. It knows ${known.join(', ')}.`);
    return 1;
  }
  const named = Object.entries(allBenchmarks).filter(([name]) => words.includes(name));
  const chosen = named.length > 0 ? named : Object.entries(allBenchmarks);
  const patience = words.map((word) => flags[word]).findLast(Boolean) ?? full;

  const against = commits.length > 0 || words.includes('--alone') || patience.scale < 1 ? commits : undefined;

  ensureDist();
  const folder = join(root, 'node_modules/.cache/quorum-bench');
  await removeProfiles(folder);
  mkdirSync(folder, { recursive: true });
  const processor = `${cpus().length} × ${cpus()[0]?.model ?? 'unknown processor'}`;
  const browser = basename((await getBenchLaunchOptions()).executablePath ?? '');
  console.log(`${processor}, Node ${process.version}, ${browser}, load ${minuteLoad()}`);
  if (patience.scale < 1) console.log('This short run only shows that the parts work. Its figures mean little.');
  else console.log('A time is a median. A ratio is the median of the turns, with the range of their middle half.');
  console.log(`\n${formatBenchResult({ what: 'what', measured: 'measured', budget: 'budget' })}`);

  const failed = await runBenchmarks(chosen, { root, folder, effort: patience, against }, console.log);
  await removeProfiles(folder);
  console.log(`\n${chosen.length - failed.length} of ${chosen.length} parts ran, load ${minuteLoad()}`);
  if (failed.length === 0) return 0;
  console.log(`Failed: ${failed.join(', ')}`);
  // A failed part may have left a server or a browser open, which would keep the process alive.
  return process.exit(1);
}

/**
 * The average number of tasks that wanted a processor in the last minute. If other programs were busy, the times say
 * little.
 */
const minuteLoad = (): string => (loadavg()[0] ?? 0).toFixed(1);
