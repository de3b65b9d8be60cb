import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ARCHITECTURE_DOC_PATH, updateFolderTable } from './folder-table.ts';

/** Regenerates the table in docs/architecture.md that says what each folder owns. */
export function main(root: string): number {
  const file = join(root, ARCHITECTURE_DOC_PATH);
  writeFileSync(file, updateFolderTable(readFileSync(file, 'utf8')));
  return 0;
}
