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

/** Hashes the names and bytes of these files and of the files in these folders, apart from any ignored names. */
export function hashFiles(root: string, paths: readonly string[], isIgnored?: (name: string) => boolean): string {
  const digest = createHash('sha256');
  const add = (path: string): void => {
    const file = join(root, path);
    if (!statSync(file).isDirectory()) {
      digest.update(`${path}\0`).update(readFileSync(file)).update('\0');
      return;
    }
    for (const name of readdirSync(file).sort()) {
      if (!isIgnored?.(name)) add(`${path}/${name}`);
    }
  };
  for (const path of paths) add(path);
  return digest.digest('hex');
}
