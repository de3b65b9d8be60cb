import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const srcFolder = join(import.meta.dirname, '../../src');
const readSourceFiles = (filePattern: RegExp): readonly string[] =>
  readdirSync(srcFolder, { recursive: true, encoding: 'utf8' })
    .filter((file) => filePattern.test(file))
    .map((file) => readFileSync(join(srcFolder, file), 'utf8'));

test('every attribute value in a CSS selector still exists in the code, so rewording can’t remove a style', () => {
  const code = readSourceFiles(/\.tsx?$/).join('\n');
  const attributeValues = readSourceFiles(/\.css$/).flatMap((css) =>
    [...css.matchAll(/\[[\w-]+='([a-z][^']*)'\]/gi)].map(([, value]) => value!),
  );
  expect(attributeValues.length).toBeGreaterThan(100);
  expect([...new Set(attributeValues)].filter((value) => !code.includes(value))).toEqual([]);
});
