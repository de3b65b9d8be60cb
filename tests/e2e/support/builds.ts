/** The builds that the tests serve: this version and a newer one, each at the root of a host and in a folder. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { buildId, hashWithCourse } from '#build/build-id.ts';
import { exportSite } from '#build/hosting/export-site.mjs';
import { packagedSite, PLACEHOLDER_BASE } from '#build/hosting/packaged-site.mjs';
import { buildSite, dist, root, type BuildOptions } from '#tests/support/built-site.ts';
import {
  CONCEPT_CARDS_RELEASE,
  DAY_LIST_RELEASE,
  DECKS_RELEASE,
  EXTRA_STEPS_RELEASE,
  IMPORTS_RELEASE,
  LAST_RELEASE,
  LEVELS_RELEASE,
  PLAIN_TEXT_RELEASE,
  siteOfCommit,
  STEPS_RELEASE,
} from '#tests/support/other-commits.ts';
import { usersEnvironment } from './users-environment.ts';

export interface Build {
  readonly outDir: string;
  /** Starts and ends with a slash. */
  readonly base: string;
  readonly id: string;
}

const others = join(root, 'node_modules/.cache/quorum-e2e');
const id = buildId(root);

export const thisVersion: Build = { outDir: dist, base: '/', id };
const nextPackage: Build = builtOnDemand('next-package', { base: PLACEHOLDER_BASE, id: `${id}-next` });
export const nextVersion: Build = successorOf('next', thisVersion);
/** A release with a newer database, so that older versions can no longer write to it. */
export const newerDatabase: Build = builtOnDemand('newer', { base: '/', id: `${id}-newer`, hasNewerDatabase: true });
/** What `npm pack` makes: the packed file, and the site in it. The id of a build does not cover `package.json`. */
const packed: Build = madeOnDemand(
  `package-${hashWithCourse(root, ['package.json']).slice(0, 8)}`,
  { base: PLACEHOLDER_BASE, id },
  pack,
);
export const packedFile = (): string => join(packed.outDir, 'quorum.tgz');
export const thisVersionBelow: Build = madeOnDemand('below', { base: '/quorum/', id }, (folder) =>
  exportSite({ root: join(packed.outDir, 'site'), folder, base: '/quorum/' }),
);
export const nextVersionBelow: Build = successorOf('below-next', thisVersionBelow);

/** The real build of a release. */
const releaseOf = (commit: string): Build => ({
  base: '/',
  id: commit,
  get outDir() {
    return siteOfCommit(commit);
  },
});

export const lastRelease: Build = releaseOf(LAST_RELEASE);
export const levelsRelease: Build = releaseOf(LEVELS_RELEASE);
export const decksRelease: Build = releaseOf(DECKS_RELEASE);
export const dayListRelease: Build = releaseOf(DAY_LIST_RELEASE);
export const conceptCardsRelease: Build = releaseOf(CONCEPT_CARDS_RELEASE);
export const extraStepsRelease: Build = releaseOf(EXTRA_STEPS_RELEASE);
export const importsRelease: Build = releaseOf(IMPORTS_RELEASE);
export const stepsRelease: Build = releaseOf(STEPS_RELEASE);
export const plainTextRelease: Build = releaseOf(PLAIN_TEXT_RELEASE);

function pack(folder: string): void {
  mkdirSync(folder, { recursive: true });
  // The build of `dist` checks the same code for old browsers.
  const env = { ...usersEnvironment, SKIP_BROWSER_CHECK: '1' };
  const options = { cwd: root, env, shell: process.platform === 'win32', stdio: 'pipe' } as const;
  execFileSync('npm', ['pack', '--pack-destination', folder], options);
  renameSync(join(folder, readdirSync(folder)[0] ?? ''), join(folder, 'quorum.tgz'));
  cpSync(packagedSite, join(folder, 'site'), { recursive: true });
}

function builtOnDemand(name: string, options: Omit<Build, 'outDir'> & Partial<BuildOptions>): Build {
  return madeOnDemand(name, options, (outDir) => buildSite({ ...options, outDir }));
}

/** The next version is built only once, and exported for the folder of each build that it replaces. */
function successorOf(name: string, replaced: Build): Build {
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
function madeOnDemand(name: string, version: Omit<Build, 'outDir'>, write: (folder: string) => void): Build {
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

const fileOf = ({ outDir }: Build, name: string): string => readFileSync(join(outDir, name), 'utf8');

/** The address of the script that starts the app. It is different in every version. */
export function startScript(build: Build): string {
  const [, path] = /<link data-late="modulepreload"[^>]* href="([^"]+)"/.exec(fileOf(build, 'index.html')) ?? [];
  if (path === undefined) throw new Error(`${build.outDir}/index.html starts nothing`);
  return path;
}

/** A site in the middle of a deployment: it has the files of the next version, but some pages of this one. */
export function halfReplaced(outDir: string): Build {
  cpSync(nextVersion.outDir, outDir, { recursive: true });
  for (const page of ['index.html', 'learn/index.html', 'you/index.html']) {
    cpSync(join(thisVersion.outDir, page), join(outDir, page));
  }
  return { ...nextVersion, outDir };
}
