import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

test('no field has a maxLength, which would make the browser silently truncate pasted text', () => {
  const srcFolder = join(import.meta.dirname, '../../src');
  const viewFiles = globSync('**/*.tsx', { cwd: srcFolder });
  expect(viewFiles.length).toBeGreaterThan(0);
  expect(viewFiles.filter((file) => /\bmaxlength=/i.test(readFileSync(join(srcFolder, file), 'utf8')))).toEqual([]);
});
