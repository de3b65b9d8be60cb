import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

/** Returns the first group of every match in the files. */
const findInFiles = (files: string, pattern: RegExp): ReadonlySet<string | undefined> =>
  new Set(
    globSync(files).flatMap((file) => [...readFileSync(file, 'utf8').matchAll(pattern)].map((match) => match[1])),
  );

test('every attribute value in a CSS selector is a whole string in the code, so rewording can’t remove a style', () => {
  const strings = findInFiles('src/**/*.{ts,tsx}', /(?<=['"])([\w -]+)(?=['"])/g);
  const attributeValues = findInFiles('src/**/*.css', /\[[\w-]+='([a-z][^']*)'\]/gi);
  expect(attributeValues.size).toBeGreaterThan(100);
  expect([...attributeValues].filter((value) => !strings.has(value))).toEqual([]);
});
