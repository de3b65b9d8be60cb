/** Asks Git which files there are, and which of them have changed. All paths start at the root of the repository. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { canBeReworded, isRewording } from './rewording.ts';

/** Everything that differs from the last commit that this branch shares with `main`, whether it is committed or not. */
export function listChangedFiles(root: string): readonly string[] {
  // Without `--no-renames`, the old name of a moved file would be missing, although other files may still import it.
  const tracked = listed(root, 'diff', '--name-only', '--no-renames', '--relative', '-z', lastSharedCommit(root), '--');
  return [...new Set([...tracked, ...untrackedFiles(root)])].toSorted();
}

/** Those of the changed files in which only sentences differ. */
export function listRewordedFiles(root: string): readonly string[] {
  const commit = lastSharedCommit(root);
  return listed(root, 'diff', '--name-only', '--diff-filter=M', '--relative', '-z', commit, '--')
    .filter(canBeReworded)
    .filter((file) =>
      isRewording(file, git(root, 'show', `${commit}:./${file}`), readFileSync(join(root, file), 'utf8')),
    );
}

/** All files that exist and that Git does not ignore. */
export function listProjectFiles(root: string): readonly string[] {
  return [...listed(root, 'ls-files', '-z'), ...untrackedFiles(root)].filter((file) => existsSync(join(root, file)));
}

function lastSharedCommit(root: string): string {
  for (const branch of ['main', 'origin/main']) {
    try {
      return git(root, 'merge-base', 'HEAD', branch).trim();
    } catch {
      // A clone of another branch has only `origin/main`.
    }
  }
  throw new Error('Git finds no branch main here, so it cannot tell what has changed. Run "npm test" instead.');
}

const untrackedFiles = (root: string): string[] => listed(root, 'ls-files', '--others', '--exclude-standard', '-z');

const listed = (root: string, ...words: readonly string[]): string[] =>
  git(root, ...words)
    .split('\0')
    .filter(Boolean);

const git = (root: string, ...words: readonly string[]): string =>
  execFileSync('git', words, { cwd: root, encoding: 'utf8', stdio: 'pipe' });
