import { expect, test } from 'vitest';
import { readFileImports } from '#build/bundle/import-graph.ts';

/**
 * Returns a file and everything that it imports statically, directly or indirectly. Type imports are skipped, because
 * they load nothing.
 */
function findLoadedFiles(entryFile: string): ReadonlySet<string> {
  const visitedFiles = new Set([entryFile]);
  // A `Set` iterator also visits the files that are added during the loop.
  for (const importer of visitedFiles) {
    if (!importer.startsWith('src/')) continue;
    for (const { to, isType, isDynamic } of readFileImports('.', importer)) {
      if (!isType && !isDynamic) visitedFiles.add(to);
    }
  }
  return visitedFiles;
}

test('reading progress loads neither the reducers nor the scheduler nor zod', () => {
  const loadedFiles = [...findLoadedFiles('src/device/storage/indexeddb-store.ts')];
  expect(loadedFiles.filter((file) => !file.startsWith('src/'))).toEqual(['idb']);
  expect(
    loadedFiles.filter((file) => /projection\.|projections\.|replay\.|scheduling\/|event-schema/.test(file)),
  ).toEqual([]);
});

test('appending statically imports the reducers, but not the scheduler (FSRS)', () => {
  const loadedFiles = findLoadedFiles('src/device/storage/log/append-events.ts');
  expect(loadedFiles.has('src/study/progress/projections/projections.ts')).toBe(true);
  expect(loadedFiles.has('src/study/scheduling/fsrs.ts')).toBe(false);
  expect([...loadedFiles].some((file) => file.startsWith('ts-fsrs'))).toBe(false);
});
