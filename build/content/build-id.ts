import { createHash } from 'node:crypto';
import { findCourseFolder } from '#authoring/course-folder.ts';
import { listCourseFiles } from '#authoring/parse/read-content.ts';
import { hashFiles, sourcePaths } from '#build/commands/file-hash.ts';

/**
 * Hashes the sources and the course, so the same files always get the same ID. The `BUILD_ID` environment variable
 * overrides it.
 */
export function computeBuildId(root: string): string {
  return process.env['BUILD_ID'] || hashWithCourse(root, sourcePaths).slice(0, 8);
}

/**
 * Hashes the given paths together with the selected course. The location of the course's folder doesn't affect the
 * hash.
 */
export function hashWithCourse(root: string, paths: readonly string[]): string {
  const folder = findCourseFolder(root);
  const hashes = [hashFiles(root, paths), hashFiles(folder, listCourseFiles(folder))];
  return createHash('sha256').update(hashes.join()).digest('hex');
}
