/** Lists the project's files and changes using Git. All paths are relative to the repository root. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { canBeReworded, isRewording } from './rewording.ts';

/** Lists every file that differs from the merge base with `main`, whether or not the change is committed. */
export function listChangedFiles(root: string): readonly string[] {
  // Without `--no-renames`, a moved file's old path would be missing, although other files may still import it.
  const trackedFiles = listGitPaths(
    root,
    'diff',
    '--name-only',
    '--no-renames',
    '--relative',
    '-z',
    findMergeBase(root),
    '--',
  );
  return [...new Set([...trackedFiles, ...listUntrackedFiles(root)])].toSorted();
}

/** Lists the changed files in which only the prose differs. */
export function listRewordedFiles(root: string): readonly string[] {
  const mergeBase = findMergeBase(root);
  return listGitPaths(root, 'diff', '--name-only', '--diff-filter=M', '--relative', '-z', mergeBase, '--')
    .filter(canBeReworded)
    .filter((file) =>
      isRewording(file, runGit(root, 'show', `${mergeBase}:./${file}`), readFileSync(join(root, file), 'utf8')),
    );
}

/** Lists every existing file that Git doesn't ignore. */
export function listProjectFiles(root: string): readonly string[] {
  return [...listGitPaths(root, 'ls-files', '-z'), ...listUntrackedFiles(root)].filter((file) =>
    existsSync(join(root, file)),
  );
}

function findMergeBase(root: string): string {
  for (const branch of ['main', 'origin/main']) {
    try {
      return runGit(root, 'merge-base', 'HEAD', branch).trim();
    } catch {
      // Try the next name, because a clone of another branch only has `origin/main`.
    }
  }
  throw new Error('Git finds no branch main here, so it cannot tell what has changed. Run "npm test" instead.');
}

const listUntrackedFiles = (root: string): string[] =>
  listGitPaths(root, 'ls-files', '--others', '--exclude-standard', '-z');

/** Runs a Git command that prints NUL-separated paths, so `args` must include `-z`. */
const listGitPaths = (root: string, ...args: readonly string[]): string[] =>
  runGit(root, ...args)
    .split('\0')
    .filter(Boolean);

const runGit = (root: string, ...args: readonly string[]): string =>
  execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' });
