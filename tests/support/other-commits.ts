/**
 * Extracts, builds and caches other commits of this repository, so that tests and benchmarks can run the last release.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { repositoryRoot } from './built-site.ts';

/** The release that learners' devices run until they update. The benchmarks use it as their baseline. */
export const LAST_RELEASE = 'eb527198';
/** The `start-after-update` benchmark installs the last release over this one. */
export const RELEASE_BEFORE_LAST = '09e7db29';

/** Returns the full hash, or `undefined` if the commit is missing (as in a shallow clone) or there's no repository. */
export function resolveCommit(commit: string): string | undefined {
  try {
    return runCommand(repositoryRoot, 'git', 'rev-parse', '--verify', '--end-of-options', `${commit}^{commit}`).trim();
  } catch {
    return undefined;
  }
}

/** Returns a folder with the commit's source files, extracting them on the first call. */
export function ensureCommitSources(commit: string): string {
  const hash = resolveCommitOrThrow(commit);
  return ensureCachedFolder(join(repositoryRoot, '.cache/commits', hash), (tempFolder) => {
    extractCommit(hash, tempFolder);
    return tempFolder;
  });
}

/**
 * Returns a folder with the commit's built site, for serving at the root of a host. The first call takes about a
 * minute, because it installs the packages in that commit's lock file. The site never changes, so all clones on a
 * machine share it.
 */
export function ensureCommitSite(commit: string): string {
  const hash = resolveCommitOrThrow(commit);
  return ensureCachedFolder(join(homedir(), '.cache/quorum/sites', hash), (tempFolder) => {
    console.log(`  Building ${commit}. This takes a minute, and later runs use the same build.`);
    extractCommit(hash, tempFolder);
    const installFlags = ['--ignore-scripts', '--include=dev', '--prefer-offline', '--no-audit', '--no-fund'];
    runCommand(tempFolder, 'npm', 'ci', '--loglevel=error', ...installFlags);
    runCommand(tempFolder, 'npm', 'run', '--loglevel=error', 'build');
    return join(tempFolder, 'dist');
  });
}

function resolveCommitOrThrow(commit: string): string {
  const hash = resolveCommit(commit);
  if (hash === undefined) throw new Error(`The history has no commit ${commit}.`);
  return hash;
}

/**
 * Creates `folder` unless it exists. `build` works in an empty temporary folder and returns the path to keep. That path
 * is renamed to `folder` as the last step, so an interrupted run or a concurrent process can't leave a half-built
 * folder there.
 */
function ensureCachedFolder(folder: string, build: (tempFolder: string) => string): string {
  if (existsSync(folder)) return folder;
  const tempFolder = `${folder}-${process.pid}`;
  mkdirSync(tempFolder, { recursive: true });
  try {
    const outputFolder = build(tempFolder);
    if (!existsSync(folder)) renameSync(outputFolder, folder);
  } finally {
    rmSync(tempFolder, { recursive: true, force: true });
  }
  return folder;
}

function extractCommit(hash: string, folder: string): void {
  runCommand(repositoryRoot, 'git', 'archive', '--output', join(folder, 'sources.tar'), hash);
  runCommand(folder, 'tar', '-xf', 'sources.tar');
  rmSync(join(folder, 'sources.tar'));
}

function runCommand(cwd: string, program: string, ...args: readonly string[]): string {
  const env = { ...process.env, NODE_ENV: 'production', BASE_PATH: '/', BUILD_ID: '', COURSE: '' };
  const shell = program === 'npm' && process.platform === 'win32';
  return execFileSync(program, args, { cwd, env, shell, encoding: 'utf8', stdio: 'pipe' });
}

/**
 * Whether to skip a test that needs the last release's commit. It's never skipped in CI, which must fetch the history for
 * the release suite.
 */
export const isLastReleaseMissing = (): boolean => !process.env['CI'] && resolveCommit(LAST_RELEASE) === undefined;
