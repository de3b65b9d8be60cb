import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { generateEditorSchemas } from '../editor-schemas.ts';

/** Writes JSON Schemas for editors, generated from the schemas that the build uses. */
export function main(root: string): number {
  const folder = join(root, 'content', 'schemas');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of generateEditorSchemas()) writeFileSync(join(folder, name), text);
  return 0;
}
