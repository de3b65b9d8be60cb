/** Writes JSON Schemas for editors, generated from the schemas that the build uses. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { generateEditorSchemas } from '../editor-schemas.ts';

const folder = 'content/schemas';
rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });
for (const [name, text] of generateEditorSchemas()) writeFileSync(join(folder, name), text);
