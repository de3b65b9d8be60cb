import type { PlatformPath } from 'node:path';
import { expect, test, vi } from 'vitest';
import { browserCheckPlugin } from '#build/browsers/browsers-plugin.ts';

vi.mock('node:path', async (original) => {
  const path = await original<PlatformPath>();
  return { ...path, relative: (from: string, to: string) => path.win32.relative(from, to) };
});

test('on Windows, the check for old browsers still knows the libraries that test for a feature themselves', () => {
  const error = vi.fn<(message: string) => void>();
  const code = 'Error.captureStackTrace(error)';
  const modules = { 'C:/quorum/node_modules/fzstd/index.mjs': { code }, 'C:/quorum/src/a.ts': { code } };
  const check = browserCheckPlugin('C:\\quorum').generateBundle as (options: unknown, bundle: unknown) => void;
  check.call({ error }, {}, { app: { type: 'chunk', modules } });
  expect(error.mock.lastCall?.[0]).not.toContain('fzstd');
  expect(error.mock.lastCall?.[0]).toContain('src/a.ts');
});
