/** Prepares the versions of the app that the benchmarks compare. */
import { distFolder } from '#tests/support/built-site.ts';
import { resolveCommit, LAST_RELEASE, ensureCommitSite } from '#tests/support/other-commits.ts';
import type { BenchContext } from './bench-run.ts';

export interface BenchSite {
  /** For another commit, this is the name that was given with `--against`. */
  readonly name: string;
  /** The folder with the built site. */
  readonly root: string;
}

/**
 * Returns the builds to compare, starting with this version. It's included twice, because its ratio to its own copy
 * shows how much of any other ratio is noise. The copy is left out if there's only one turn, which couldn't show that.
 */
export function prepareBenchSites({ effort, baselineCommits }: BenchContext): readonly BenchSite[] {
  const isDefaultMissing = baselineCommits === undefined && resolveCommit(LAST_RELEASE) === undefined;
  if (isDefaultMissing) console.log(`  The history does not have ${LAST_RELEASE}, so there are no ratios to it.`);
  const commits = baselineCommits ?? (isDefaultMissing ? [] : [LAST_RELEASE]);
  return [
    { name: 'this version', root: distFolder },
    ...(effort.turns > 1 ? [{ name: 'its unchanged copy', root: distFolder }] : []),
    ...commits.map((name) => ({ name, root: ensureCommitSite(name) })),
  ];
}
