import { createHash } from 'node:crypto';
import { findCourseFolder } from '#authoring/course-folder.ts';
import { listCourseFiles } from '#authoring/parse/read-content.ts';
import { hashFiles, sourcePaths } from './commands/file-hash.mjs';

/** A hash of the sources, so that the same sources always give the same build. The variable `BUILD_ID` overrides it. */
export function computeBuildId(root: string): string {
  return process.env['BUILD_ID'] || hashWithCourse(root, sourcePaths).slice(0, 8);
}

/** A hash of these files and of the chosen course. Where the course's folder lies makes no difference. */
export function hashWithCourse(root: string, paths: readonly string[]): string {
  const folder = findCourseFolder(root);
  const hashes = [hashFiles(root, paths), hashFiles(folder, listCourseFiles(folder))];
  return createHash('sha256').update(hashes.join()).digest('hex');
}
