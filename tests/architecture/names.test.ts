import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

/**
 * These names may repeat. The props of a component are named after the
 * component.
 */
const mayRepeat = (name: string): boolean => name.endsWith('Props');

test('no two files of the app export the same name, so that each name has one meaning', () => {
  const filesOf = new Map<string, string[]>();
  for (const file of readdirSync('src', { recursive: true, encoding: 'utf8' })) {
    if (!/\.tsx?$/.test(file)) continue;
    const exported = readFileSync(`src/${file}`, 'utf8').matchAll(
      /^export (?:async )?(?:const|function\*?|type|interface|class) (\w+)/gm,
    );
    // An overloaded function is exported several times by one file.
    for (const name of new Set(Array.from(exported, ([, name = '']) => name)))
      filesOf.set(name, [...(filesOf.get(name) ?? []), file]);
  }
  const repeated = [...filesOf].filter(([name, files]) => files.length > 1 && !mayRepeat(name));
  expect(
    repeated.map(([name, files]) => `${name}: ${files.join(', ')}`),
    'If the files mean the same thing, keep it in one of them and import it from there. Otherwise, rename one of the two.',
  ).toEqual([]);
});
