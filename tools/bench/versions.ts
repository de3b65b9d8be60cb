/** The versions that the bench takes turns with. */
import { join } from 'node:path';
import { hashOf, LAST_RELEASE, siteOfCommit, sourcesOfCommit } from '#tests/support/other-commits.ts';
import type { Bench } from './bench-run.ts';

export interface Version {
  readonly name: string;
  /** The folder with its sources. */
  readonly root: string;
}

/** The name of the version in the working tree. */
export const THIS_VERSION = 'this version';

/**
 * This version, and then the commits that were asked for. If none were, a part uses the commit that its goals name,
 * provided that the history has it.
 */
export function versionsOf({ root, against }: Bench, usual: string): readonly Version[] {
  const isUsualMissing = against === undefined && hashOf(usual) === undefined;
  if (isUsualMissing) console.log(`  The history does not have ${usual}, so there are no ratios.`);
  const commits = against ?? (isUsualMissing ? [] : [usual]);
  return [{ name: THIS_VERSION, root }, ...commits.map((name) => ({ name, root: sourcesOfCommit(name) }))];
}

export interface Site {
  readonly name: string;
  /** The folder with the build. */
  readonly root: string;
}

/**
 * The builds that are compared. This version takes part twice, because the ratio to its copy shows how much of
 * any other ratio is chance. A single turn could not show that.
 */
export function sitesOf(bench: Bench, usual: string = LAST_RELEASE): readonly Site[] {
  const root = join(bench.root, 'dist');
  const copies = bench.patience.loads > 1 ? [{ name: 'its unchanged copy', root }] : [];
  const [, ...commits] = versionsOf(bench, usual);
  return [{ name: THIS_VERSION, root }, ...copies, ...commits.map(({ name }) => ({ name, root: siteOfCommit(name) }))];
}
