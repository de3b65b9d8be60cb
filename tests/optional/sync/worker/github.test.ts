/** Tests the GitHub-specific behaviour that its documentation describes, against a fake server on loopback. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { SyncNetwork } from '#optional/sync/worker/http.ts';
import { openRemote } from '#optional/sync/worker/open-remote.ts';
import type { RemoteError } from '#optional/sync/worker/remote.ts';
import { MAX_REMOTE_FILES } from '#optional/sync/worker/sync-limits.ts';
import { sync } from '#optional/sync/worker/sync.ts';
import { testImage } from '#tests/support/images.ts';
import { unwrapError, unwrapValue } from '#tests/support/stores.ts';
import { type FakeGitHub, type FakeReply, startFakeGitHub } from '#tests/optional/sync/support/fake-github.ts';
import { testRemoteContract } from '#tests/optional/sync/support/remote-contract.ts';
import { loopbackNetwork } from '#tests/optional/sync/support/storage-server.ts';
import { createSyncingDevice } from '#tests/optional/sync/support/syncing-device.ts';

describe('the Remote contract', () => testRemoteContract(startFakeGitHub));

const NOW_MS = Date.UTC(2026, 2, 2);
let github: FakeGitHub;
beforeAll(async () => {
  github = await startFakeGitHub();
});
afterAll(() => github.stop());

/**
 * Opens a remote on a new repository, and replaces the fake server's `intercept`. If `intercept` returns a reply, the
 * server sends that instead of its own.
 */
async function openInterceptedRemote(intercept: FakeGitHub['intercept'], network: Partial<SyncNetwork> = {}) {
  github.intercept = intercept;
  return openRemote((await github.newStorage()).access, { ...loopbackNetwork, nowMs: () => NOW_MS, ...network });
}

const buildExhaustedLimitHeaders = (secondsUntilReset: number) => ({
  'x-ratelimit-remaining': '0',
  'x-ratelimit-reset': `${NOW_MS / 1000 + secondsUntilReset}`,
});
const buildRateLimitError = (waitSeconds: number): RemoteError => ({ kind: 'rate-limit', waitMs: waitSeconds * 1000 });

test.each<[string, FakeReply, RemoteError]>([
  [
    'a used-up limit lasts until its reset',
    { status: 403, headers: buildExhaustedLimitHeaders(600) },
    buildRateLimitError(600),
  ],
  [
    'a wrong clock cannot make that longer than an hour',
    { status: 429, headers: buildExhaustedLimitHeaders(90_000) },
    buildRateLimitError(3600),
  ],
  [
    'a secondary limit lasts as long as it says',
    { status: 403, headers: { 'retry-after': '120' } },
    buildRateLimitError(120),
  ],
  [
    'or a minute if it names no time',
    { status: 403, body: { message: 'A secondary rate limit.' } },
    { ...buildRateLimitError(60), serverMessage: 'A secondary rate limit.' },
  ],
  [
    'any other 403 is a missing permission',
    { status: 403, body: { message: 'Not accessible' } },
    { kind: 'forbidden', serverMessage: 'Not accessible' },
  ],
  [
    'a renamed repository is not followed',
    { status: 301, headers: { location: '/repositories/1' } },
    { kind: 'moved' },
  ],
  [
    'a truncated tree is not taken for the whole',
    { status: 200, body: { tree: [], truncated: true } },
    { kind: 'too-large' },
  ],
  [
    'nor is a paginated tree that ends early',
    { status: 200, body: { tree: [], truncated: true, total_count: 5 } },
    { kind: 'unexpected', status: 200 },
  ],
  [
    'a page of a proxy is not taken for an empty repository',
    { status: 200, body: 'Sign in' },
    { kind: 'unexpected', status: 200 },
  ],
  ['a failing server is tried again', { status: 502 }, { kind: 'busy', status: 502 }],
  // This is one byte more than `MAX_RESPONSE_BYTES`.
  ['an endless answer is cut off', { status: 200, body: 'x'.repeat(10_000_001) }, { kind: 'too-large' }],
])('%s', async (_title, reply, error) => {
  expect(await unwrapError((await openInterceptedRemote(() => reply)).list())).toEqual(error);
});

test.each(['', 'notes/', 'quorum/notes/'])('any number of unrelated files in “%s” are ignored', async (folder) => {
  github.intercept = () => undefined;
  const storage = await github.newStorage();
  const paths = Array.from({ length: MAX_REMOTE_FILES + 1 }, (_, index) => `${folder}${index}.md`);
  await storage.put(Object.fromEntries([...paths, 'quorum/a.bin'].map((path) => [path, 'x'])));
  expect(await unwrapValue(openRemote(storage.access, loopbackNetwork).list())).toMatchObject([{ name: 'a.bin' }]);
});

test('a folder that fails to load is not taken for an empty one', async () => {
  const remote = await openInterceptedRemote(({ url = '' }) =>
    /trees\/[\da-f]{40}/.test(url) ? { status: 404 } : undefined,
  );
  await unwrapValue(remote.write('a.bin', Uint8Array.of(1), null));
  expect(await unwrapError(remote.list())).toEqual({ kind: 'not-found' });
});

test('a public repository is rejected', async () => {
  const remote = await openInterceptedRemote(() => ({ status: 200, body: { private: false, default_branch: 'main' } }));
  expect(await remote.check?.()).toEqual({ ok: false, error: { kind: 'public-repository' } });
});

test('the files are found on the default branch if HEAD is not accepted as a tree', async () => {
  const remote = await openInterceptedRemote(({ url }) => (url?.includes('/HEAD') ? { status: 404 } : undefined));
  await unwrapValue(remote.write('a.bin', Uint8Array.of(1), null));
  expect(await unwrapValue(remote.list())).toHaveLength(1);
});

test('writes are a second apart, bypass the cache, and send only headers that CORS allows', async () => {
  const waitsMs: number[] = [];
  const sentRequests: RequestInit[] = [];
  const remote = await openInterceptedRemote(() => undefined, {
    wait: async (ms) => void waitsMs.push(ms),
    fetch: (url, init) => {
      sentRequests.push(init);
      return loopbackNetwork.fetch(url, init);
    },
  });
  for (const name of ['a.bin', 'b.bin', 'c.bin']) await unwrapValue(remote.write(name, Uint8Array.of(1), null));
  expect(waitsMs).toEqual([1000, 1000]);
  expect(sentRequests[0]).toMatchObject({ cache: 'no-store', credentials: 'omit', redirect: 'manual' });
  expect(Object.keys(sentRequests[0]?.headers ?? {})).toEqual(['authorization', 'accept', 'content-type']);
});

test('nothing is uploaded once the repository has been made public', async () => {
  const device = await createSyncingDevice(await openInterceptedRemote(() => undefined));
  await unwrapValue(device.sync());
  const publicRepositoryReply = { status: 200, body: { private: false, default_branch: 'main' } };
  // Only intercept requests for the repository itself, whose URL ends with its name.
  github.intercept = ({ url = '' }) => (/progress-\d+$/.test(url) ? publicRepositoryReply : undefined);
  github.requests.length = 0;
  await device.keepConcept('lease');
  expect(await unwrapError(device.sync())).toEqual({ kind: 'public-repository' });
  // The requests list the root and the folder, and then check the repository.
  expect(github.requests.map(({ method }) => method)).toEqual(['GET', 'GET', 'GET']);
});

test('files are downloaded one at a time', async () => {
  const remote = await openInterceptedRemote(() => undefined);
  for (let count = 0; count < 3; count++) await unwrapValue((await createSyncingDevice(remote)).sync());
  const steps: string[] = [];
  const read: typeof remote.read = (file) => {
    steps.push('begin');
    return remote.read(file).finally(() => steps.push('end'));
  };
  await unwrapValue((await createSyncingDevice({ ...remote, read })).sync());
  expect(steps.join(' ')).toBe('begin end begin end begin end');
});

test('many images are uploaded in files of at most 1 MB, with at most six commits in any minute', async () => {
  let nowMs = 0;
  const writeTimesMs: number[] = [];
  const { access } = await github.newStorage();
  github.intercept = ({ method }) => void (method === 'PUT' && writeTimesMs.push(nowMs));
  const network = { ...loopbackNetwork, wait: async (ms: number) => void (nowMs += ms) };
  const device = await createSyncingDevice(openRemote(access, network), { network });
  await device.writeCard('many', await Promise.all(Array.from({ length: 16 }, (_, seed) => testImage(seed, 720, 720))));
  // The app reopens the remote for each sync.
  const syncAgain = () =>
    sync({ ...device.dependencies, remote: openRemote(access, network) }, { isThorough: false, nowMs: 0 });
  while ((await unwrapValue(syncAgain())).images?.hasMore);
  const files = await unwrapValue(device.dependencies.remote.list());
  // Each of the 16 images needs its own file, and the log and the course's marker have one each.
  expect(files).toHaveLength(18);
  expect(Math.max(...files.map(({ bytes }) => bytes))).toBeLessThanOrEqual(1_000_000);
  for (const windowStartMs of writeTimesMs) {
    expect(
      writeTimesMs.filter((timeMs) => timeMs >= windowStartMs && timeMs < windowStartMs + 60_000).length,
    ).toBeLessThan(7);
  }
});
