import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ARCHITECTURE_DOC_PATH, updateFolderTable } from './folder-table.ts';

/** Copies the import rules into the folder table in docs/architecture.md. */
export function main(root: string): number {
  const file = join(root, ARCHITECTURE_DOC_PATH);
  writeFileSync(file, updateFolderTable(readFileSync(file, 'utf8')));
  return 0;
}
