import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

const PROJECT_ROOT = join(import.meta.dirname, '..');
const FORMATTER_PATH = join(PROJECT_ROOT, 'node_modules/oxfmt/bin/oxfmt');

/**
 * Writes one of the course's JSON files, formatted as `npm run format` would, even if the course is outside the
 * project.
 */
export function writeContentFile(path: string, json: string): void {
  // This file name is made up. It only tells the formatter to use its settings for content.
  const args = [FORMATTER_PATH, '--stdin-filepath', 'content/file.json'];
  writeFileSync(path, execFileSync(process.execPath, args, { cwd: PROJECT_ROOT, input: json }));
}
