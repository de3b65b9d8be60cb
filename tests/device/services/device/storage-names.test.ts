// @vitest-environment happy-dom
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { saveFirstPaint } from '#device/services/device/first-paint.ts';
import { chooseStorageNames, storageName } from '#device/services/device/storage-names.ts';
import { runBootScript } from '#tests/support/boot-script.ts';

/** The name of the database that the deployment at `base` opens. */
async function databaseAt(base: string): Promise<string> {
  await chooseStorageNames(base);
  return storageName('database');
}

const host = 'https://learn.example';

/** Puts service workers with these scopes on the device. All are Quorum's and have its shell, except for `/blog/`. */
function registered(...scopes: readonly string[]): void {
  vi.stubGlobal('navigator', {
    serviceWorker: { getRegistrations: () => Promise.resolve(scopes.map((scope) => ({ scope: host + scope }))) },
  });
  const shells = scopes.filter((scope) => scope !== '/blog/').map((scope) => `${host}${scope}shell.html`);
  vi.stubGlobal('caches', {
    match: (url: string) => Promise.resolve(shells.includes(url) ? new Response('<title>Quorum</title>') : undefined),
  });
}

const hasDatabases = (...names: readonly string[]) =>
  vi.stubGlobal('indexedDB', { databases: () => Promise.resolve(names.map((name) => ({ name, version: 1 }))) });

/** Leaves the traces of an older version, which used only the plain names. */
const visitedByAnOldVersion = () => localStorage.setItem('quorum.first', '{"isReturning":true}');

beforeEach(() => localStorage.clear());
afterEach(() => vi.unstubAllGlobals());

test('the first deployment on a host uses the plain names, and a second one gets names of its own', async () => {
  expect(await databaseAt('/quorum/')).toBe('quorum');
  expect(await databaseAt('/quorum-next/')).toBe('quorum/quorum-next/');
  registered('/quorum/', '/quorum-next/');
  expect(await databaseAt('/quorum/')).toBe('quorum');
  expect(await databaseAt('/quorum-next/')).toBe('quorum/quorum-next/');
});

test('a deployment at the root of a host and one below it do not share names either', async () => {
  expect(await databaseAt('/quorum/')).toBe('quorum');
  expect(await databaseAt('/')).toBe('quorum/');
});

test('a log from an old version belongs to the deployment whose service worker is on the device', async () => {
  visitedByAnOldVersion();
  registered('/quorum/');
  expect(await databaseAt('/quorum-next/')).toBe('quorum/quorum-next/');
  registered('/quorum/', '/quorum-next/');
  expect(await databaseAt('/quorum-next/')).toBe('quorum/quorum-next/');
  expect(await databaseAt('/quorum/')).toBe('quorum');
});

test('a log from an old version is found even if the browser has no service workers', async () => {
  visitedByAnOldVersion();
  vi.stubGlobal('navigator', {});
  expect(await databaseAt('/quorum/')).toBe('quorum');
});

test('a log from an old version is found even if only another project has a service worker', async () => {
  visitedByAnOldVersion();
  registered('/blog/');
  expect(await databaseAt('/quorum/')).toBe('quorum');
});

test('two deployments still find their own logs if localStorage is lost, whichever is opened first', async () => {
  hasDatabases('quorum', 'quorum/quorum-next/');
  registered('/quorum/', '/quorum-next/');
  expect(await databaseAt('/quorum-next/')).toBe('quorum/quorum-next/');
  expect(await databaseAt('/quorum/')).toBe('quorum');
  localStorage.clear();
  expect(await databaseAt('/quorum/')).toBe('quorum');
  expect(await databaseAt('/quorum-next/')).toBe('quorum/quorum-next/');
});

test('if the browser denies storage, the app starts with the plain names', async () => {
  expect(await databaseAt('/quorum/')).toBe('quorum');
  vi.stubGlobal('localStorage', undefined);
  expect(await databaseAt('/quorum-next/')).toBe('quorum');
});

test('the first paint of each deployment uses the theme that was chosen there', async () => {
  await chooseStorageNames('/quorum/');
  saveFirstPaint({ theme: 'dark' });
  await chooseStorageNames('/quorum-next/');
  saveFirstPaint({ theme: 'light' });
  runBootScript('/quorum/');
  expect(document.documentElement.dataset['theme']).toBe('dark');
  runBootScript('/quorum-next/');
  expect(document.documentElement.dataset['theme']).toBe('light');
});
