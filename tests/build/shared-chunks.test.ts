import { expect, test } from 'vitest';
import { chunkGroups, sharedChunks } from '#build/shared-chunks.ts';
import { root } from '#tests/support/built-site.ts';

const chunksOf = (id: string, chunks: typeof sharedChunks) =>
  chunkGroups(root, chunks).flatMap(({ name, test: takes }) => (takes(`${root}/${id}`) ? [name] : []));

test.each([
  ['src/ui/controls/button.tsx', ['shell']],
  ['src/ui/controls/button.module.css', ['shell']],
  ['src/ui/styles/layers.css', ['shell']],
  ['src/ui/button-row.tsx', []],
  ['src/puzzles/boards/boards.ts', ['puzzles']],
  ['src/puzzles/boards/raft-steps.ts', ['protocols']],
  ['node_modules/preact/dist/preact.module.js', ['shell']],
])('%s goes into the chunk whose list names it most precisely', (file, expected) => {
  const chunks = {
    shell: ['src/ui/button', 'src/ui/styles', 'node_modules/preact'],
    puzzles: ['src/puzzles', 'src/puzzles/boards/boards'],
    protocols: ['src/puzzles/boards'],
  };
  expect(chunksOf(file, chunks)).toEqual(expected);
});

test('every path in the lists exists', () => {
  expect(chunkGroups(root, sharedChunks)).toHaveLength(Object.keys(sharedChunks).length);
});

test('a path that does not exist stops the build, and the message says where to correct it', () => {
  expect(() => chunkGroups(root, { shell: ['src/base', 'src/ui/buton'] })).toThrow(
    'The chunk "shell" lists src/ui/buton, which does not exist: correct it in build/shared-chunks.ts.',
  );
});
