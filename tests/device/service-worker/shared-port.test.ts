import { afterEach, expect, test, vi } from 'vitest';

/** The type checker mustn't follow this import, because the worker's globals aren't in this project. */
const MODULE_PATH = '#device/service-worker/shared-port.ts';

afterEach(() => void vi.unstubAllGlobals());

test.each([
  ['no version file', 404, 'Not found', true],
  ['its page at every URL', 200, '<!doctype html>', true],
  ['a version file of its own', 200, '{"id":"1.2.3"}', true],
  ['Quorum’s version file', 200, '{"id":"a","base":"/","mode":"production"}', false],
])('the worker only makes way for another server: %s', async (_, status, body, isOtherServer) => {
  const registration = { scope: 'http://localhost:4173/', unregister: vi.fn<() => void>() };
  vi.stubGlobal('self', { location: new URL(registration.scope), registration });
  vi.stubGlobal('fetch', async () => new Response(body, { status }));
  await (await import(MODULE_PATH)).unregisterIfPortIsTaken();
  expect(registration.unregister).toHaveBeenCalledTimes(Number(isOtherServer));
});
