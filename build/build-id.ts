import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** All files and folders that a build is made from. */
const sources = ['index.html', 'vite.config.ts', 'package-lock.json', 'authoring', 'build', 'content', 'public', 'src'];

/** A hash of the sources, so that the same sources always give the same build. The variable `BUILD_ID` overrides it. */
export function buildId(root: string): string {
  return process.env['BUILD_ID'] || hashOfFiles(root, sources).slice(0, 8);
}

/** A hash of the names and bytes of these files, and of all files in these folders. */
export function hashOfFiles(root: string, paths: readonly string[]): string {
  const digest = createHash('sha256');
  for (const path of paths) addTo(digest, root, path);
  return digest.digest('hex');
}

function addTo(digest: ReturnType<typeof createHash>, root: string, path: string): void {
  const file = join(root, path);
  if (statSync(file).isDirectory()) {
    for (const name of readdirSync(file).sort()) addTo(digest, root, `${path}/${name}`);
  } else {
    digest.update(`${path}\0`).update(readFileSync(file)).update('\0');
  }
}
