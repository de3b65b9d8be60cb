/** The builds that the tests serve: this version and a newer one, each at the root of a host and in a folder. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { computeBuildId, hashWithCourse } from '#build/build-id.ts';
import { exportSite } from '#build/hosting/export-site.mjs';
import { packagedSite, PLACEHOLDER_BASE } from '#build/hosting/packaged-site.mjs';
import { buildSite, distFolder, repositoryRoot, type BuildOptions } from '#tests/support/built-site.ts';
import {
  CONCEPT_CARDS_RELEASE,
  DAY_LIST_RELEASE,
  DECKS_RELEASE,
  EXTRA_STEPS_RELEASE,
  IMPORTS_RELEASE,
  LAST_RELEASE,
  LEVELS_RELEASE,
  PLAIN_TEXT_RELEASE,
  ensureCommitSite,
  STEPS_RELEASE,
} from '#tests/support/other-commits.ts';
import { userShellEnvironment } from './users-environment.ts';

export interface SiteBuild {
  readonly outDir: string;
  /** Starts and ends with a slash. */
  readonly base: string;
  readonly id: string;
}

const others = join(repositoryRoot, 'node_modules/.cache/quorum-e2e');
const id = computeBuildId(repositoryRoot);

export const thisVersion: SiteBuild = { outDir: distFolder, base: '/', id };
const nextPackage: SiteBuild = builtOnDemand('next-package', { base: PLACEHOLDER_BASE, id: `${id}-next` });
export const nextVersion: SiteBuild = successorOf('next', thisVersion);
/** A release with a newer database, so that older versions can no longer write to it. */
export const newerDatabaseVersion: SiteBuild = builtOnDemand('newer', {
  base: '/',
  id: `${id}-newer`,
  hasNewerDatabase: true,
});
/** What `npm pack` makes: the packed file, and the site in it. The id of a build does not cover `package.json`. */
const packed: SiteBuild = madeOnDemand(
  `package-${hashWithCourse(repositoryRoot, ['package.json']).slice(0, 8)}`,
  { base: PLACEHOLDER_BASE, id },
  pack,
);
export const getTarballPath = (): string => join(packed.outDir, 'quorum.tgz');
export const thisVersionInSubfolder: SiteBuild = madeOnDemand('below', { base: '/quorum/', id }, (folder) =>
  exportSite({ root: join(packed.outDir, 'site'), folder, base: '/quorum/' }),
);
export const nextVersionInSubfolder: SiteBuild = successorOf('below-next', thisVersionInSubfolder);

/** The real build of a release. */
const releaseOf = (commit: string): SiteBuild => ({
  base: '/',
  id: commit,
  get outDir() {
    return ensureCommitSite(commit);
  },
});

export const lastRelease: SiteBuild = releaseOf(LAST_RELEASE);
export const levelsRelease: SiteBuild = releaseOf(LEVELS_RELEASE);
export const decksRelease: SiteBuild = releaseOf(DECKS_RELEASE);
export const dayListRelease: SiteBuild = releaseOf(DAY_LIST_RELEASE);
export const conceptCardsRelease: SiteBuild = releaseOf(CONCEPT_CARDS_RELEASE);
export const extraStepsRelease: SiteBuild = releaseOf(EXTRA_STEPS_RELEASE);
export const importsRelease: SiteBuild = releaseOf(IMPORTS_RELEASE);
export const stepsRelease: SiteBuild = releaseOf(STEPS_RELEASE);
export const plainTextRelease: SiteBuild = releaseOf(PLAIN_TEXT_RELEASE);

function pack(folder: string): void {
  mkdirSync(folder, { recursive: true });
  // The build of `dist` checks the same code for old browsers.
  const env = { ...userShellEnvironment, SKIP_BROWSER_CHECK: '1' };
  const options = { cwd: repositoryRoot, env, shell: process.platform === 'win32', stdio: 'pipe' } as const;
  execFileSync('npm', ['pack', '--pack-destination', folder], options);
  renameSync(join(folder, readdirSync(folder)[0] ?? ''), join(folder, 'quorum.tgz'));
  cpSync(packagedSite, join(folder, 'site'), { recursive: true });
}

function builtOnDemand(name: string, options: Omit<SiteBuild, 'outDir'> & Partial<BuildOptions>): SiteBuild {
  return madeOnDemand(name, options, (outDir) => buildSite({ ...options, outDir }));
}

/** The next version is built only once, and exported for the folder of each build that it replaces. */
function successorOf(name: string, replaced: SiteBuild): SiteBuild {
  const next = { base: replaced.base, id: nextPackage.id };
  return madeOnDemand(name, next, (outDir) => {
    exportSite({ root: nextPackage.outDir, folder: outDir, base: next.base });
    // A browser recognizes a new version only if the service worker has changed.
    if (fileOf(replaced, 'sw.js') === fileOf({ ...next, outDir }, 'sw.js')) {
      throw new Error('The next version differs from this one in nothing.');
    }
  });
}

/**
 * A site is made when its folder is first asked for, which the test commands do before they start a browser. All tests
 * of the same sources then share it.
 */
function madeOnDemand(name: string, version: Omit<SiteBuild, 'outDir'>, write: (folder: string) => void): SiteBuild {
  const outDir = join(others, `${id}-${name}`);
  const make = (): void => {
    mkdirSync(others, { recursive: true });
    for (const old of readdirSync(others).filter((folder) => !folder.startsWith(id))) {
      rmSync(join(others, old), { recursive: true, force: true });
    }
    // A run may be interrupted, or a second one may build too, so the folder gets its name only when it is complete.
    const draft = `${outDir}-${process.pid}`;
    write(draft);
    if (existsSync(outDir)) rmSync(draft, { recursive: true });
    else renameSync(draft, outDir);
  };
  return {
    base: version.base,
    id: version.id,
    get outDir() {
      if (!existsSync(outDir)) make();
      return outDir;
    },
  };
}

const fileOf = ({ outDir }: SiteBuild, name: string): string => readFileSync(join(outDir, name), 'utf8');

/** The address of the script that starts the app. It is different in every version. */
export function readStartScriptUrl(build: SiteBuild): string {
  const [, path] = /<link data-late="modulepreload"[^>]* href="([^"]+)"/.exec(fileOf(build, 'index.html')) ?? [];
  if (path === undefined) throw new Error(`${build.outDir}/index.html starts nothing`);
  return path;
}

/** A site in the middle of a deployment: it has the files of the next version, but some pages of this one. */
export function createHalfDeployedSite(outDir: string): SiteBuild {
  cpSync(nextVersion.outDir, outDir, { recursive: true });
  for (const page of ['index.html', 'learn/index.html', 'you/index.html']) {
    cpSync(join(thisVersion.outDir, page), join(outDir, page));
  }
  return { ...nextVersion, outDir };
}
