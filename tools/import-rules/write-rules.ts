/** Regenerates the table in docs/architecture.md that says what each folder owns. */
import { readFileSync, writeFileSync } from 'node:fs';
import { ARCHITECTURE_DOC_PATH, updateFolderTable } from './folder-table.ts';

writeFileSync(ARCHITECTURE_DOC_PATH, updateFolderTable(readFileSync(ARCHITECTURE_DOC_PATH, 'utf8')));
