// Hashes what a build is made from. It's plain JavaScript, so that `npm start` can use it without loading Vite.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** The files and folders that a build's ID covers, apart from the course. */
export const sourcePaths = [
  'LICENSE',
  'index.html',
  'vite.config.ts',
  'package-lock.json',
  'authoring',
  'build',
  'public',
  'src',
];

/**
 * Hashes the names and bytes of these files, and of all the files in these folders.
 * @param {string} root
 * @param {readonly string[]} paths
 * @param {(name: string) => boolean} [isIgnored] Leaves out a folder's entry by its name.
 * @returns {string}
 */
export function hashFiles(root, paths, isIgnored = () => false) {
  const digest = createHash('sha256');
  /** @param {string} path */
  const add = (path) => {
    const file = join(root, path);
    if (!statSync(file).isDirectory()) {
      digest.update(`${path}\0`).update(readFileSync(file)).update('\0');
      return;
    }
    for (const name of readdirSync(file).sort()) {
      if (!isIgnored(name)) add(`${path}/${name}`);
    }
  };
  for (const path of paths) add(path);
  return digest.digest('hex');
}
