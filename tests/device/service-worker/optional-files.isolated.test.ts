/** Runs the real service worker against a fake host that fails to send some of the optional files. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

const SCOPE = 'https://quorum.test/';
/** The type checker mustn't follow this import, because the worker's globals aren't in this project. */
const WORKER_PATH = '#device/service-worker/service-worker.ts';
const CORE = 'assets/start';
const optionalNames = ['assets/design-databases', 'assets/qr-scanner', 'assets/sync-worker'];

type Failure = number | 'dropped' | 'block page';
let failures: Readonly<Record<string, Failure>>;
let cachesByName: Map<string, Map<string, Response>>;

const toUrl = (name: string, version: number): string => `${SCOPE}${name}-Version${version}.js`;
const toKey = (request: Request | string): string => (typeof request === 'string' ? request : request.url);

async function openCache(name: string) {
  const files = cachesByName.get(name) ?? new Map<string, Response>();
  cachesByName.set(name, files);
  return {
    keys: async () => [...files.keys()].map((url) => new Request(url)),
    match: async (request: Request | string) => files.get(toKey(request))?.clone(),
    put: async (request: Request | string, response: Response) => void files.set(toKey(request), response),
    delete: async (request: Request | string) => files.delete(toKey(request)),
  };
}

async function fetchFromHost({ url, integrity }: Request): Promise<Response> {
  const failure = Object.entries(failures).find(([name]) => url.includes(name))?.[1];
  if (failure === undefined) return new Response('// code');
  // A browser reports a response with the wrong hash as a network error, whatever its status.
  if (failure === 'dropped' || integrity) throw new TypeError('Failed to fetch');
  const status = failure === 'block page' ? 200 : failure;
  return new Response('<p>No', { status, headers: { 'content-type': 'text/html' } });
}

class ExtendableEvent extends Event {
  readonly promises: Promise<unknown>[] = [];
  waitUntil(promise: Promise<unknown>): void {
    this.promises.push(promise);
  }
}

/** Starts a version's worker. Each of its files has another name in every version. */
async function startWorker(version: number, names = optionalNames) {
  const scope = Object.assign(new EventTarget(), {
    registration: { scope: SCOPE, active: version === 1 ? null : {}, installing: null, waiting: null },
    location,
    caches,
    __WB_MANIFEST: [CORE, ...names].map((name) => ({ url: toUrl(name, version), revision: null, integrity: 'hash' })),
    __SITE_NAMES: ['assets'],
  });
  vi.stubGlobal('self', scope);
  vi.resetModules();
  await import(WORKER_PATH);
  const dispatch = async (event: ExtendableEvent): Promise<boolean> => {
    scope.dispatchEvent(event);
    const [result] = await Promise.allSettled(event.promises);
    return result?.status === 'fulfilled';
  };
  return {
    install: () => dispatch(new ExtendableEvent('install')),
    ask: (type: string) =>
      new Promise((postMessage) => {
        void dispatch(Object.assign(new ExtendableEvent('message'), { data: { type }, ports: [{ postMessage }] }));
      }),
  };
}

async function installFirstVersion(hostFailures: typeof failures = {}, names = optionalNames) {
  failures = hostFailures;
  const worker = await startWorker(1, names);
  await worker.install();
  await worker.ask('COMPLETE_FILES');
  return worker;
}

/** Returns which of five installs in a row was the first to succeed. */
async function countInstalls(version: number): Promise<number | 'never'> {
  for (let count = 1; count <= 5; count++) if (await (await startWorker(version)).install()) return count;
  return 'never';
}

const listCachedNames = (version: number): readonly string[] =>
  optionalNames.filter((name) => [...cachesByName.values()].some((files) => files.has(toUrl(name, version))));

beforeEach(() => {
  cachesByName = new Map();
  const match = async (request: Request, { cacheName = '' }) => (await openCache(cacheName)).match(request);
  vi.stubGlobal('caches', { open: openCache, match });
  vi.stubGlobal('fetch', fetchFromHost);
  vi.stubGlobal('indexedDB', {});
  vi.stubGlobal('location', new URL(`${SCOPE}sw.js`));
  vi.stubGlobal('ExtendableEvent', ExtendableEvent);
  vi.stubEnv('NODE_ENV', 'production');
  vi.stubGlobal('FetchEvent', class extends ExtendableEvent {});
});
afterEach(() => vi.unstubAllGlobals().unstubAllEnvs());

test('a file that fails doesn’t stop the others, and is reported until the host sends it', async () => {
  const worker = await installFirstVersion({ 'design-databases': 403 });
  expect(listCachedNames(1)).toEqual(['assets/qr-scanner', 'assets/sync-worker']);
  expect(await worker.ask('COMPLETE_FILES')).toEqual([toUrl('assets/design-databases', 1)]);
  failures = {};
  expect(await worker.ask('COMPLETE_FILES')).toEqual([]);
  expect(await worker.ask('HAS_ALL_FILES')).toBe(true);
});

test.each([403, 503, 'dropped'] as const)(
  'an update doesn’t wait for a file that the device never had: %s',
  async (failure) => {
    await installFirstVersion({ 'qr-scanner': failure });
    expect(await countInstalls(2)).toBe(1);
    expect(listCachedNames(2)).toEqual(['assets/design-databases', 'assets/sync-worker']);
  },
);

test.each([
  [403, 1],
  [410, 1],
  // A host that's halfway through a deployment responds in these two ways too.
  [404, 3],
  ['block page', 3],
  [429, 'never'],
  [503, 'never'],
  ['dropped', 'never'],
] as const)('if a file that the device had gets %s, the install that succeeds is: %s', async (failure, expected) => {
  await installFirstVersion();
  failures = { 'qr-scanner': failure };
  expect(await countInstalls(2)).toBe(expected);
  expect(listCachedNames(2).includes('assets/sync-worker')).toBe(expected !== 'never');
  expect(await countInstalls(3), 'the next version starts counting again').toBe(expected);
});

test('an update waits for any file that may have replaced one that the device had', async () => {
  await installFirstVersion({}, ['assets/design-databases', 'assets/hash-ring']);
  failures = { 'qr-scanner': 'dropped' };
  expect(await countInstalls(2)).toBe('never');
});

test('an update also downloads the files that an earlier version had given up on', async () => {
  await installFirstVersion({ design: 'dropped', qr: 'dropped', 'sync-worker': 'dropped' });
  failures = { 'qr-scanner': 403 };
  expect(await countInstalls(2)).toBe(1);
  expect(listCachedNames(2)).toEqual(['assets/design-databases', 'assets/sync-worker']);
});

test('a refused core file still stops an update', async () => {
  await installFirstVersion();
  failures = { [CORE]: 403 };
  expect(await countInstalls(2)).toBe('never');
});
