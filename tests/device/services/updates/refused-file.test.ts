import { afterEach, expect, test, vi } from 'vitest';
import { findRefusedFile } from '#device/services/updates/refused-file.ts';

afterEach(() => vi.unstubAllGlobals());

test('no file is reported if the service worker has not recorded one, or if the browser has no cache storage', async () => {
  vi.stubGlobal('caches', { match: () => Promise.resolve(undefined) });
  expect(await findRefusedFile()).toBeNull();
  vi.stubGlobal('caches', undefined);
  expect(await findRefusedFile()).toBeNull();
});
