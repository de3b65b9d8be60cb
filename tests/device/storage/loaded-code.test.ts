import { expect, test } from 'vitest';
import { readFileImports } from '#build/import-graph.ts';

/** A file and everything that it imports statically. Imports of types are left out, because they load nothing. */
function loadedWith(file: string): ReadonlySet<string> {
  const seen = new Set([file]);
  for (const each of seen) {
    if (!each.startsWith('src/')) continue;
    for (const { to, isType, isDynamic } of readFileImports('.', each)) if (!isType && !isDynamic) seen.add(to);
  }
  return seen;
}

test('reading progress loads neither the reducers nor the scheduler nor zod', () => {
  const loaded = [...loadedWith('src/device/storage/indexeddb-store.ts')];
  expect(loaded.filter((file) => !file.startsWith('src/'))).toEqual(['idb']);
  expect(loaded.filter((file) => /projection\.|projections\.|replay\.|scheduling\/|event-schema/.test(file))).toEqual(
    [],
  );
});

test('appending loads the reducers, but it loads the scheduler (FSRS) only when a card is graded', () => {
  const loaded = loadedWith('src/device/storage/append-events.ts');
  expect(loaded.has('src/study/progress/projections/projections.ts')).toBe(true);
  expect(loaded.has('src/study/scheduling/fsrs.ts')).toBe(false);
  expect(loaded.has('ts-fsrs')).toBe(false);
});
