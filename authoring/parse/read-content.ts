import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { findCourseFolder } from '../course-folder.ts';
import { decodeContentFile } from './decode-file.ts';
import { looksLikeContent } from './ignored-content.ts';
import type { ContentFile } from './parse-json.ts';

/**
 * Reads every JSON file in the course, except for the generated schemas. Other files that look like content are
 * included too, so that the content check can report them. Paths are relative to the repository's root.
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

/**
 * Lists the files in a course's folder recursively, as sorted relative paths with forward slashes. It skips
 * `node_modules` and hidden files, such as those from git and macOS.
 */
export function listCourseFiles(folder: string, subfolder = ''): readonly string[] {
  return readdirSync(join(folder, subfolder))
    .filter((name) => !name.startsWith('.') && name !== 'node_modules')
    .flatMap((name) =>
      statSync(join(folder, subfolder, name)).isDirectory()
        ? listCourseFiles(folder, `${subfolder}${name}/`)
        : subfolder + name,
    )
    .toSorted();
}
