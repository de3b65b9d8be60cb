import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { filesWithRules } from './files-with-rules.ts';

/** Copies the import rules to everywhere they are repeated. */
export function main(root: string): number {
  for (const [file, text] of filesWithRules(root)) writeFileSync(join(root, file), text);
  return 0;
}
