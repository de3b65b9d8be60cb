import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { generateEditorSchemas } from '#authoring/editor-schemas.ts';

const root = join(import.meta.dirname, '../..');
const folder = join(root, 'content/schemas');

test('installing packages in a clone generates the same editor schemas that the build uses', () => {
  rmSync(folder, { recursive: true, force: true });
  // If this variable is set, `prepare.ts` assumes that Quorum is being installed as a package, not in a clone.
  const env = { ...process.env, npm_package_resolved: undefined };
  execFileSync(process.execPath, ['build/commands/prepare.ts'], { cwd: root, env });

  const generatedFiles = readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')] as const);
  expect(new Map(generatedFiles)).toEqual(generateEditorSchemas());
});
