import { afterEach, expect, test, vi } from 'vitest';
import { reloadOnMissingChunk } from '#device/services/updates/chunk-reload.ts';

afterEach(() => vi.unstubAllGlobals());

test('a missing chunk from an outdated version reloads the page once, but never during a card or a check', async () => {
  const sessionValues = new Map<string, string>();
  const reload = vi.fn<() => void>();
  let onMissingChunk = async () => {};
  let isLearnerBusy = true;
  vi.stubGlobal('addEventListener', (_type: string, listener: typeof onMissingChunk) => (onMissingChunk = listener));
  vi.stubGlobal('document', { querySelector: () => ({ href: '/assets/start.js' }) });
  // The 404 makes this version look outdated, because its start script is no longer on the server.
  vi.stubGlobal('fetch', async () => new Response(null, { status: 404 }));
  vi.stubGlobal('location', { reload });
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => sessionValues.get(key) ?? null,
    setItem: sessionValues.set.bind(sessionValues),
  });
  reloadOnMissingChunk(() => isLearnerBusy);

  await onMissingChunk();
  expect(reload).not.toHaveBeenCalled();
  isLearnerBusy = false;
  await onMissingChunk();
  await onMissingChunk();
  expect(reload).toHaveBeenCalledOnce();
});
