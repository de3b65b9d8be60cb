import type * as NodePath from 'node:path';
import { expect, test, vi } from 'vitest';
import { browserCheckPlugin } from '#build/browsers/browsers-plugin.ts';

vi.mock('node:path', async (importOriginal) => {
  const path = await importOriginal<typeof NodePath>();
  return { ...path, relative: (from: string, to: string) => path.win32.relative(from, to) };
});

test('on Windows, the browser check still recognises the libraries that do their own feature detection', () => {
  const error = vi.fn<(message: string) => void>();
  const code = 'Error.captureStackTrace(error)';
  const modules = { 'C:/quorum/node_modules/fzstd/index.mjs': { code }, 'C:/quorum/src/a.ts': { code } };
  const generateBundle = browserCheckPlugin('C:\\quorum').generateBundle as (options: unknown, bundle: unknown) => void;
  generateBundle.call({ error }, {}, { app: { type: 'chunk', modules } });
  expect(error.mock.lastCall?.[0]).not.toContain('fzstd');
  expect(error.mock.lastCall?.[0]).toContain('src/a.ts');
});
