import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { toContentFiles, type CourseFixture } from './fixture.ts';

/**
 * Writes the fixture course to `content/ferries/` under `root`. `encode` converts each file's text before it's written.
 */
export function writeCourse(
  root: string,
  fixture: CourseFixture,
  encode: (text: string) => string | Uint8Array = (text) => text,
): void {
  for (const { path, text } of toContentFiles(fixture)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), encode(text));
  }
}
