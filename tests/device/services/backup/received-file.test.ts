import { afterEach, expect, test, vi } from 'vitest';
import { fetchReceivedFile } from '#device/services/backup/received-file.ts';

afterEach(() => vi.unstubAllGlobals());

test('a received file keeps its name and contents', async () => {
  const headers = { 'file-name': encodeURIComponent('quorum für dich.txt') };
  vi.stubGlobal('fetch', () => Promise.resolve(new Response('line 1\n', { headers })));
  const file = await fetchReceivedFile();
  expect(file?.name).toBe('quorum für dich.txt');
  expect(await file?.text()).toBe('line 1\n');
});

test('if no service worker responds, there is no received file', async () => {
  vi.stubGlobal('fetch', () => Promise.resolve(new Response(null, { status: 405 })));
  expect(await fetchReceivedFile()).toBeNull();
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('Failed to fetch')));
  expect(await fetchReceivedFile()).toBeNull();
});
