/** Unpacks and builds other commits of this repository, once, so that tests and the bench can run an earlier release. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { repositoryRoot } from './built-site.ts';

/** The release that learners' devices run until they update. The bench compares with it. */
export const LAST_RELEASE = '9f7f3759';
/** The first release with levels and articles. It has some cards that are now retired, and imports some headers as cards. */
export const LEVELS_RELEASE = 'c0e35a39';
/** The first release with decks. It can't name them, shows prose in pages, and misreads multiple-choice questions. */
export const DECKS_RELEASE = '7d2b3e56';
/** The first release whose day is a list of tasks. It has no decks, and keeps "Q:" and "A:" in cards from `<details>`. */
export const DAY_LIST_RELEASE = '5a639497';
/** The first release with concept cards. Its backups don't name their course, and it misreads slides that start at headings. */
export const CONCEPT_CARDS_RELEASE = 'ca97bc10';
/** The first release with extra steps. Its checks need a right answer for each objective, and it misreads some tables. */
export const EXTRA_STEPS_RELEASE = '46c97dbb';
/** The first release that lists imports and updates them. It has no extra steps, and drops some signs from Markdown. */
export const IMPORTS_RELEASE = '25a6339a';
/** The first release that teaches in steps. Its design reviews still hold advice on operating. */
export const STEPS_RELEASE = 'ac334263';
/** The first release that syncs pictures. It writes each bundle once, and never adds to one. */
export const IMAGE_SYNC_RELEASE = '37c2a1b7';
/** The release before that one. Its cards are plain text, and its service worker prepares no handover. */
export const PLAIN_TEXT_RELEASE = '3c1a735d';
/** The releases before the last one whose real builds the tests of a release run. */
export const OLDER_RELEASES = [
  LEVELS_RELEASE,
  DECKS_RELEASE,
  DAY_LIST_RELEASE,
  CONCEPT_CARDS_RELEASE,
  EXTRA_STEPS_RELEASE,
  IMPORTS_RELEASE,
  STEPS_RELEASE,
  IMAGE_SYNC_RELEASE,
  PLAIN_TEXT_RELEASE,
];
/** The oldest release. Its puzzles have another format. */
export const FIRST_RELEASE = '6194620';

/** `undefined` if there is no such commit, as in a shallow clone, or no repository. */
export function resolveCommit(commit: string): string | undefined {
  try {
    return run(repositoryRoot, 'git', 'rev-parse', '--verify', '--end-of-options', `${commit}^{commit}`).trim();
  } catch {
    return undefined;
  }
}

/** The folder with the sources of a commit. */
export function ensureCommitSources(commit: string): string {
  const hash = knownHashOf(commit);
  return madeOnce(join(repositoryRoot, '.cache/commits', hash), (draft) => {
    unpack(hash, draft);
    return draft;
  });
}

/** The folder with the course of a commit, for `COURSE`. */
export const ensureCommitCourse = (commit: string): string =>
  join(ensureCommitSources(commit), 'content/distributed-systems');

/**
 * The folder with the built site of a commit, for the root of a host. The first call takes about a minute, because it
 * installs the packages of that commit's own lock file. The site never changes, so all clones on a machine share it.
 */
export function ensureCommitSite(commit: string): string {
  const hash = knownHashOf(commit);
  return madeOnce(join(homedir(), '.cache/quorum/sites', hash), (draft) => {
    console.log(`  Building ${commit}. This takes a minute, and later runs use the same build.`);
    unpack(hash, draft);
    // `npm ci` refuses the lock file of the first release, which lacks the entries of other platforms.
    const options = ['--ignore-scripts', '--include=dev', '--prefer-offline', '--no-audit', '--no-fund'];
    run(draft, 'npm', 'install', '--loglevel=error', ...options);
    run(draft, 'npm', 'run', '--loglevel=error', 'build');
    return join(draft, 'dist');
  });
}

function knownHashOf(commit: string): string {
  const hash = resolveCommit(commit);
  if (hash === undefined) throw new Error(`The history has no commit ${commit}.`);
  return hash;
}

/**
 * `make` works in an empty folder and returns the part to keep. That part gets its name last, so that neither an
 * interrupted run nor a second process leaves something that only looks complete.
 */
function madeOnce(folder: string, make: (draft: string) => string): string {
  if (existsSync(folder)) return folder;
  const draft = `${folder}-${process.pid}`;
  mkdirSync(draft, { recursive: true });
  try {
    const made = make(draft);
    if (!existsSync(folder)) renameSync(made, folder);
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
  return folder;
}

function unpack(hash: string, folder: string): void {
  run(repositoryRoot, 'git', 'archive', '--output', join(folder, 'sources.tar'), hash);
  run(folder, 'tar', '-xf', 'sources.tar');
  rmSync(join(folder, 'sources.tar'));
}

function run(cwd: string, program: string, ...words: readonly string[]): string {
  const env = { ...process.env, NODE_ENV: 'production', BASE_PATH: '/', BUILD_ID: '', COURSE: '' };
  const shell = program === 'npm' && process.platform === 'win32';
  return execFileSync(program, words, { cwd, env, shell, encoding: 'utf8', stdio: 'pipe' });
}

/** Whether a test of these commits is skipped. CI has to fetch the history, so there the test runs and fails without it. */
export const isGitHistoryMissing = (...commits: readonly string[]): boolean =>
  !process.env['CI'] && commits.some((commit) => resolveCommit(commit) === undefined);
