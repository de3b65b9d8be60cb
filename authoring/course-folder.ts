import { existsSync, readdirSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { AuthorError } from './author-error.ts';

/** The course that is built if `content/` holds several and `COURSE` names none. */
const DEFAULT_COURSE = 'distributed-systems';

/**
 * The folder of the course to check and build. `COURSE` is a path from the root, or the name of a folder in `content/`.
 * Throws if it is not clear which course is meant.
 */
export function findCourseFolder(root: string): string {
  const chosen = process.env['COURSE'];
  const content = join(root, 'content');
  if (chosen) {
    const places = [...new Set([resolve(root, chosen), resolve(content, chosen)])];
    const folder = places.find(hasTrack);
    if (folder !== undefined) return folder;
    throw new AuthorError(`COURSE must name a folder with a track.json, and there is none in ${places.join(' or ')}.`);
  }
  if (hasTrack(content)) return content;
  const folders = readdirSync(content).filter(
    (name) => name !== 'schemas' && !name.startsWith('.') && statSync(join(content, name)).isDirectory(),
  );
  const name = folders.length === 1 ? folders[0] : folders.find((each) => each === DEFAULT_COURSE);
  if (name !== undefined) return join(content, name);
  if (folders.length === 0) throw new AuthorError(`There is no course in ${content}.`);
  throw new AuthorError(`There are several courses (${folders.join(', ')}), so choose one with COURSE=<folder>.`);
}

const hasTrack = (folder: string): boolean => existsSync(join(folder, 'track.json'));
