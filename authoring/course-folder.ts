import { existsSync, readdirSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { AuthorError } from './author-error.ts';

/** The course that's built if `content/` contains several and `COURSE` isn't set. */
const DEFAULT_COURSE = 'distributed-systems';

/**
 * Returns the folder of the course to check and build. The environment variable `COURSE` can be a path relative to the
 * project's root, or the name of a folder in `content/`. Throws if there's no such course, or if the choice is
 * ambiguous.
 */
export function findCourseFolder(root: string): string {
  const requestedCourse = process.env['COURSE'];
  const contentFolder = join(root, 'content');
  if (requestedCourse) {
    const candidatePaths = [...new Set([resolve(root, requestedCourse), resolve(contentFolder, requestedCourse)])];
    const folder = candidatePaths.find(hasTrackFile);
    if (folder !== undefined) return folder;
    throw new AuthorError(
      `COURSE must name a folder with a track.json, and there is none in ${candidatePaths.join(' or ')}.`,
    );
  }
  if (hasTrackFile(contentFolder)) return contentFolder;
  const folderNames = readdirSync(contentFolder).filter(
    (name) => name !== 'schemas' && !name.startsWith('.') && statSync(join(contentFolder, name)).isDirectory(),
  );
  const courseName =
    folderNames.length === 1 ? folderNames[0] : folderNames.find((folderName) => folderName === DEFAULT_COURSE);
  if (courseName !== undefined) return join(contentFolder, courseName);
  if (folderNames.length === 0) throw new AuthorError(`There is no course in ${contentFolder}.`);
  throw new AuthorError(`There are several courses (${folderNames.join(', ')}), so choose one with COURSE=<folder>.`);
}

const hasTrackFile = (folder: string): boolean => existsSync(join(folder, 'track.json'));
