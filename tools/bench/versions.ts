/** The versions that the bench takes turns with. */
import { join } from 'node:path';
import { resolveCommit, LAST_RELEASE, ensureCommitSite, ensureCommitSources } from '#tests/support/other-commits.ts';
import type { BenchContext } from './bench-run.ts';

export interface BenchVersion {
  readonly name: string;
  /** The folder with its sources. */
  readonly root: string;
}

/** The name of the version in the working tree. */
export const THIS_VERSION_NAME = 'this version';

/**
 * This version, and then the commits that were asked for. If none were, a part uses the commit that its goals name,
 * provided that the history has it.
 */
export function prepareBenchVersions({ root, against }: BenchContext, usual: string): readonly BenchVersion[] {
  const isUsualMissing = against === undefined && resolveCommit(usual) === undefined;
  if (isUsualMissing) console.log(`  The history does not have ${usual}, so there are no ratios.`);
  const commits = against ?? (isUsualMissing ? [] : [usual]);
  return [{ name: THIS_VERSION_NAME, root }, ...commits.map((name) => ({ name, root: ensureCommitSources(name) }))];
}

export interface BenchSite {
  readonly name: string;
  /** The folder with the build. */
  readonly root: string;
}

/**
 * The builds that are compared. This version takes part twice, because the ratio to its copy shows how much of
 * any other ratio is chance. A single turn could not show that.
 */
export function prepareBenchSites(bench: BenchContext, usual: string = LAST_RELEASE): readonly BenchSite[] {
  const root = join(bench.root, 'dist');
  const copies = bench.effort.loads > 1 ? [{ name: 'its unchanged copy', root }] : [];
  const [, ...commits] = prepareBenchVersions(bench, usual);
  return [
    { name: THIS_VERSION_NAME, root },
    ...copies,
    ...commits.map(({ name }) => ({ name, root: ensureCommitSite(name) })),
  ];
}
