import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

const project = join(import.meta.dirname, '..');
const formatter = join(project, 'node_modules/oxfmt/bin/oxfmt');

/** Writes a JSON file of the course as `npm run format` would lay it out, even if the course lies outside the project. */
export function writeContentFile(path: string, json: string): void {
  // The made-up name only tells the formatter to use the settings for content.
  const args = [formatter, '--stdin-filepath', 'content/file.json'];
  writeFileSync(path, execFileSync(process.execPath, args, { cwd: project, input: json }));
}
