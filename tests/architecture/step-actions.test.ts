/** The tables of step actions are the only way to an action, and they stay out of the pages that need none. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { chunkRules } from '#build/chunk-groups.ts';
import { readFolderImports } from '#build/import-graph.ts';

const imports = ['src', 'authoring', 'build', 'tests/e2e/support'].flatMap((folder) => readFolderImports('.', folder));

/** The files and packages that are loaded at once with these files. */
function loadedWith(...entries: readonly string[]): readonly string[] {
  const loaded = new Set(entries);
  for (const file of loaded) {
    for (const { from, to, isType, isDynamic } of imports) if (from === file && !isType && !isDynamic) loaded.add(to);
  }
  return [...loaded];
}

test('the rules and the widgets of the actions load neither the simulator, nor the checks, nor the schemas', () => {
  const loaded = loadedWith('src/content/actions/actions.ts', 'src/view/screens/lesson/step/widgets.ts');
  expect(loaded).toContain('src/content/actions/move.ts');
  const heavy = /^(zod|authoring\/|src\/(simulation|study\/assessment|view\/features\/item)\/)/;
  expect(
    loaded.filter((file) => heavy.test(file)),
    'load these through Deferred',
  ).toEqual([]);
});

test('the first visit and the daily path load no action', () => {
  const entries = ['shell', 'review', 'today'].flatMap((name) => Object.values(chunkRules[name]!).flat() as string[]);
  const loaded = loadedWith(...entries);
  expect(loaded).toContain('src/main.tsx');
  expect(loaded.filter((file) => /^src\/(content\/actions|view\/screens\/lesson\/)/.test(file))).toEqual([]);
});

test('no code asks which action a step has, because a new action would fall through unnoticed', () => {
  const branch = /\bask[?!]?\.kind [!=]==|switch \([\w.]*\bask[?!]?\.kind|' in (\w+\.)?ask\b/;
  const files = [...new Set(imports.map(({ from }) => from))];
  expect(files.filter((file) => branch.test(readFileSync(file, 'utf8')))).toEqual([]);
});
