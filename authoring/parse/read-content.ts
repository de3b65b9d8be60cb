import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { findCourseFolder } from '../course-folder.ts';
import { decodeContentFile } from './decode-file.ts';
import { looksLikeContent } from './ignored-content.ts';
import type { ContentFile } from './parse-json.ts';

/**
 * Every JSON file of the course, with its path from the repository's root, and every other file that seems to be meant as
 * content, so that the check can name it. The generated schemas are not included.
 */
export function readContent(root: string): readonly ContentFile[] {
  const folder = findCourseFolder(root);
  return listCourseFiles(folder)
    .filter((name, _, names) => looksLikeContent(name, names) && !name.startsWith('schemas/'))
    .map((name) => {
      const file = join(folder, name);
      return decodeContentFile(relative(root, file).replaceAll(sep, '/'), readFileSync(file));
    });
}

/** The paths inside a course's folder, sorted and with slashes. Hidden files, such as those of git or macOS, are left out. */
export function listCourseFiles(folder: string, inside = ''): readonly string[] {
  return readdirSync(join(folder, inside))
    .filter((name) => !name.startsWith('.') && name !== 'node_modules')
    .flatMap((name) =>
      statSync(join(folder, inside, name)).isDirectory() ? listCourseFiles(folder, `${inside}${name}/`) : inside + name,
    )
    .toSorted();
}
