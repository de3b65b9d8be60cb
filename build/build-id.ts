import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { courseFolder } from '#authoring/course-folder.ts';
import { filesOfCourse } from '#authoring/parse/read-content.ts';

/** All files and folders that a build is made from, beside the course. */
const sources = ['LICENSE', 'index.html', 'vite.config.ts', 'package-lock.json', 'authoring', 'build', 'public', 'src'];

/** A hash of the sources, so that the same sources always give the same build. The variable `BUILD_ID` overrides it. */
export function buildId(root: string): string {
  return process.env['BUILD_ID'] || hashWithCourse(root, sources).slice(0, 8);
}

/** A hash of these files and of the chosen course. Where the course's folder lies makes no difference. */
export function hashWithCourse(root: string, paths: readonly string[]): string {
  const folder = courseFolder(root);
  const hashes = [hashOfFiles(root, paths), hashOfFiles(folder, filesOfCourse(folder))];
  return createHash('sha256').update(hashes.join()).digest('hex');
}

/** A hash of the names and bytes of these files, and of all files in these folders. */
function hashOfFiles(root: string, paths: readonly string[]): string {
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
