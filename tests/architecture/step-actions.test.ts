/**
 * Checks that step actions are only reached through their lookup tables, and aren't loaded by pages that don't need
 * them.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { chunkRules } from '#build/bundle/chunk-groups.ts';
import { readFolderImports } from '#build/bundle/import-graph.ts';

const imports = ['src', 'authoring', 'build', 'tests/e2e/support'].flatMap((folder) => readFolderImports('.', folder));

/** Lists the entry files, plus every file and package that they load through static imports. */
function listEagerImports(...entries: readonly string[]): readonly string[] {
  const loadedFiles = new Set(entries);
  for (const file of loadedFiles) {
    for (const { from, to, isType, isDynamic } of imports) {
      if (from === file && !isType && !isDynamic) loadedFiles.add(to);
    }
  }
  return [...loadedFiles];
}

test('the actions’ rules and widgets don’t load the simulator, the checks or the schemas', () => {
  const loadedFiles = listEagerImports('src/content/actions/actions.ts', 'src/view/screens/lesson/step/widgets.ts');
  expect(loadedFiles).toContain('src/content/actions/move.ts');
  const heavyModulePattern = /^(zod|authoring\/|src\/(simulation|study\/assessment|view\/features\/item)\/)/;
  expect(
    loadedFiles.filter((file) => heavyModulePattern.test(file)),
    'load these through Deferred',
  ).toEqual([]);
});

test('the first visit and the daily path don’t load any actions', () => {
  const entries = ['shell', 'review', 'today'].flatMap((name) => Object.values(chunkRules[name]!).flat() as string[]);
  const loadedFiles = listEagerImports(...entries);
  expect(loadedFiles).toContain('src/main.tsx');
  expect(loadedFiles.filter((file) => /^src\/(content\/actions|view\/screens\/lesson\/)/.test(file))).toEqual([]);
});

test('no code branches on a step’s kind of action, because a new action would fall through unnoticed', () => {
  const branchPattern = /\bask[?!]?\.kind [!=]==|switch \([\w.]*\bask[?!]?\.kind|' in (\w+\.)?ask\b/;
  const files = [...new Set(imports.map(({ from }) => from))];
  expect(files.filter((file) => branchPattern.test(readFileSync(file, 'utf8')))).toEqual([]);
});
