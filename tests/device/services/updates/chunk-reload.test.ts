import { afterEach, expect, test, vi } from 'vitest';
import { reloadOnMissingChunk } from '#device/services/updates/chunk-reload.ts';

afterEach(() => vi.unstubAllGlobals());

test('a chunk of a version that is gone reloads the page once, but never during a card or a check', async () => {
  const stored = new Map<string, string>();
  const reload = vi.fn<() => void>();
  let onMissingChunk = async () => {};
  let isHeld = true;
  vi.stubGlobal('addEventListener', (_type: string, listener: typeof onMissingChunk) => (onMissingChunk = listener));
  vi.stubGlobal('document', { querySelector: () => ({ href: '/assets/start.js' }) });
  vi.stubGlobal('fetch', async () => new Response(null, { status: 404 }));
  vi.stubGlobal('location', { reload });
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: stored.set.bind(stored),
  });
  reloadOnMissingChunk(() => isHeld);

  await onMissingChunk();
  expect(reload).not.toHaveBeenCalled();
  isHeld = false;
  await onMissingChunk();
  await onMissingChunk();
  expect(reload).toHaveBeenCalledOnce();
});
