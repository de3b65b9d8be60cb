/**
 * The builds that the tests serve: this version and the next one, each at the root of a host and in a subfolder, as
 * well as the last release.
 */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { computeBuildId, hashWithCourse } from '#build/content/build-id.ts';
import { exportSite } from '#build/hosting/export-site.mjs';
import { packagedSite, PLACEHOLDER_BASE } from '#build/hosting/packaged-site.mjs';
import { buildSite, distFolder, repositoryRoot, type BuildOptions } from '#tests/support/built-site.ts';
import { LAST_RELEASE, ensureCommitSite } from '#tests/support/other-commits.ts';
import { userShellEnvironment } from './users-environment.ts';

export interface SiteBuild {
  readonly outDir: string;
  /** Starts and ends with a slash. */
  readonly base: string;
  readonly id: string;
}

const cacheFolder = join(repositoryRoot, 'node_modules/.cache/quorum-e2e');
const buildId = computeBuildId(repositoryRoot);

export const thisVersion: SiteBuild = { outDir: distFolder, base: '/', id: buildId };
const nextPackage: SiteBuild = defineCompiledBuild('next-package', { base: PLACEHOLDER_BASE, id: `${buildId}-next` });
export const nextVersion: SiteBuild = defineNextBuild('next', thisVersion);
/** A release with a newer database schema, which older versions can no longer write to. */
export const newerDatabaseVersion: SiteBuild = defineCompiledBuild('newer', {
  base: '/',
  id: `${buildId}-newer`,
  hasNewerDatabase: true,
});
/** This version with the example course instead of the real one. */
export const moonVersion: SiteBuild = defineCompiledBuild('moon', {
  base: '/',
  id: `${buildId}-moon`,
  course: 'examples/moon',
});
/**
 * The output of `npm pack`: the tarball and the site it contains. The folder name includes a hash of `package.json`,
 * because the build ID doesn't cover that file.
 */
const packedBuild: SiteBuild = defineLazyBuild(
  `package-${hashWithCourse(repositoryRoot, ['package.json']).slice(0, 8)}`,
  { base: PLACEHOLDER_BASE, id: buildId },
  writePackage,
);
export const getTarballPath = (): string => join(packedBuild.outDir, 'quorum.tgz');
export const thisVersionInSubfolder: SiteBuild = defineLazyBuild('below', { base: '/quorum/', id: buildId }, (folder) =>
  exportSite({ root: join(packedBuild.outDir, 'site'), folder, base: '/quorum/' }),
);
export const nextVersionInSubfolder: SiteBuild = defineNextBuild('below-next', thisVersionInSubfolder);

/** The last release, built from its actual commit. Only the release suite may read its `outDir`. */
export const lastRelease: SiteBuild = {
  base: '/',
  id: LAST_RELEASE,
  get outDir() {
    return ensureCommitSite(LAST_RELEASE);
  },
};

function writePackage(folder: string): void {
  mkdirSync(folder, { recursive: true });
  // Skip the check for old browsers, because the `dist` build runs it on the same code.
  const env = { ...userShellEnvironment, SKIP_BROWSER_CHECK: '1' };
  const options = { cwd: repositoryRoot, env, shell: process.platform === 'win32', stdio: 'pipe' } as const;
  execFileSync('npm', ['pack', '--pack-destination', folder], options);
  renameSync(join(folder, readdirSync(folder)[0] ?? ''), join(folder, 'quorum.tgz'));
  cpSync(packagedSite, join(folder, 'site'), { recursive: true });
}

function defineCompiledBuild(name: string, options: Omit<SiteBuild, 'outDir'> & Partial<BuildOptions>): SiteBuild {
  return defineLazyBuild(name, options, (outDir) => buildSite({ ...options, outDir }));
}

/**
 * Defines the build that replaces `currentBuild`. The next version is compiled only once, and then exported for the
 * base path of each build that it replaces.
 */
function defineNextBuild(name: string, currentBuild: SiteBuild): SiteBuild {
  const next = { base: currentBuild.base, id: nextPackage.id };
  return defineLazyBuild(name, next, (outDir) => {
    exportSite({ root: nextPackage.outDir, folder: outDir, base: next.base });
    // A browser only detects a new version if the service worker has changed.
    if (readBuildFile(currentBuild, 'sw.js') === readBuildFile({ ...next, outDir }, 'sw.js')) {
      throw new Error('The next version differs from this one in nothing.');
    }
  });
}

/**
 * Defines a build that's written the first time its `outDir` is read. The setup projects do that before the tests
 * start, and all test runs on the same sources then share the result.
 */
function defineLazyBuild(name: string, version: Omit<SiteBuild, 'outDir'>, write: (folder: string) => void): SiteBuild {
  const outDir = join(cacheFolder, `${buildId}-${name}`);
  const createSite = (): void => {
    mkdirSync(cacheFolder, { recursive: true });
    for (const staleFolder of readdirSync(cacheFolder).filter((folder) => !folder.startsWith(buildId))) {
      rmSync(join(cacheFolder, staleFolder), { recursive: true, force: true });
    }
    // Write to a temporary folder and rename it once it's complete, because this run may be interrupted or another run
    // may be building the same site.
    const tempFolder = `${outDir}-${process.pid}`;
    write(tempFolder);
    if (existsSync(outDir)) rmSync(tempFolder, { recursive: true });
    else renameSync(tempFolder, outDir);
  };
  return {
    base: version.base,
    id: version.id,
    get outDir() {
      if (!existsSync(outDir)) createSite();
      return outDir;
    },
  };
}

const readBuildFile = ({ outDir }: SiteBuild, name: string): string => readFileSync(join(outDir, name), 'utf8');

/** Returns the URL of the script that starts the app, which is different in every version. */
export function readStartScriptUrl(build: SiteBuild): string {
  const [, path] = /<link data-late="modulepreload"[^>]* href="([^"]+)"/.exec(readBuildFile(build, 'index.html')) ?? [];
  if (path === undefined) throw new Error(`${build.outDir}/index.html starts nothing`);
  return path;
}

/**
 * Creates a site that's halfway through a deployment: it has the next version's files, but some of this version's
 * pages.
 */
export function createHalfDeployedSite(outDir: string): SiteBuild {
  cpSync(nextVersion.outDir, outDir, { recursive: true });
  for (const page of ['index.html', 'learn/index.html', 'you/index.html']) {
    cpSync(join(thisVersion.outDir, page), join(outDir, page));
  }
  return { ...nextVersion, outDir };
}
