/**
 * `npm run bench` measures speed and size, and prints each figure next to its budget. It fails if a benchmark is
 * broken, but never because of a timing, since timings depend on the machine.
 *
 * - `--quick` does fewer runs.
 * - `--short` also uses small inputs, and only shows that every benchmark works.
 * - `--against <commit>` names a commit to compare against, and can be repeated.
 * - `--alone` only measures this version.
 * - `--only <name>` selects a visit of `screen-opening` or `activity-taps`, and can be repeated.
 * - Any other arguments select benchmarks by name.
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
import { parseArguments } from '#authoring/commands/parse-arguments.ts';

/** With 13 turns, a build has differed from itself by 7%, so detecting a 10% difference takes about twice as many. */
const fullEffort: BenchEffort = { turns: 25, scale: 1 };
const quickEffort: BenchEffort = { turns: 1, scale: 1 };
const shortEffort: BenchEffort = { turns: 1, scale: 0.02 };

async function main(root: string): Promise<number> {
  const { values, positionals: names } = parseArguments({
    options: {
      quick: { type: 'boolean' },
      short: { type: 'boolean' },
      against: { type: 'string', multiple: true },
      alone: { type: 'boolean' },
      only: { type: 'string', multiple: true },
    },
    allowPositionals: true,
  });
  const missingCommit = values.against?.find((commit) => resolveCommit(commit) === undefined);
  if (missingCommit !== undefined) {
    console.error(`--against needs a commit, and the history of this repository has no "${missingCommit}".`);
    return 1;
  }
  const validNames = Object.keys(allBenchmarks);
  const unknownNames = names.filter((name) => !validNames.includes(name));
  if (unknownNames.length > 0) {
    console.error(`The bench does not know ${unknownNames.join(', ')}. It knows ${validNames.join(', ')}.`);
    return 1;
  }
  const selectedBenchmarks = Object.entries(allBenchmarks).filter(
    ([name]) => names.length === 0 || names.includes(name),
  );
  const effort = values.short ? shortEffort : values.quick ? quickEffort : fullEffort;

  // `--alone` and `--short` skip the default comparisons, so they only compare against commits that are named.
  const baselineCommits = values.against ?? (values.alone || values.short ? [] : undefined);

  ensureDist();
  const tempFolder = join(root, 'node_modules/.cache/quorum-bench');
  await removeProfiles(tempFolder);
  mkdirSync(tempFolder, { recursive: true });
  const processor = `${cpus().length} × ${cpus()[0]?.model ?? 'unknown processor'}`;
  const browser = basename((await getBenchLaunchOptions()).executablePath ?? '');
  console.log(`${processor}, Node ${process.version}, ${browser}, load ${formatLoadAverage()}`);
  if (effort.scale < 1) console.log('This short run only shows that the benchmarks work. Its figures mean little.');
  else console.log('A time is a median. A ratio is the median of the turns, with the range of their middle half.');
  console.log(`\n${formatBenchResult({ what: 'what', measured: 'measured', budget: 'budget' })}`);

  const failedNames = await runBenchmarks(
    selectedBenchmarks,
    { root, tempFolder, effort, baselineCommits, visitNames: values.only },
    console.log,
  );
  await removeProfiles(tempFolder);
  console.log(
    `\n${selectedBenchmarks.length - failedNames.length} of ${selectedBenchmarks.length} benchmarks ran, load ${formatLoadAverage()}`,
  );
  if (failedNames.length === 0) return 0;
  console.log(`Failed: ${failedNames.join(', ')}`);
  // A failed benchmark may have left a server or a browser open, which would keep the process alive.
  return process.exit(1);
}

/** Formats the one-minute load average. If other programs were keeping the CPU busy, the timings mean little. */
const formatLoadAverage = (): string => (loadavg()[0] ?? 0).toFixed(1);

process.exitCode = await main(process.cwd());
