import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { saveFirstPaint } from '#device/services/browser/first-paint.ts';
import { chooseStorageNames } from '#device/services/browser/choose-storage-names.ts';
import { storageName } from '#device/services/browser/storage-names.ts';
import { runBootScript } from '#tests/support/boot-script.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';

/**
 * Runs `chooseStorageNames` for the deployment at `base`, as at start-up, and returns its database name. A "plain" name
 * is one without the base path.
 */
async function chooseDatabaseName(base: string, course = 'ferries'): Promise<string> {
  await chooseStorageNames(base, course, fixtureContent());
  return storageName('database');
}

const origin = 'https://learn.example';

/** Fakes service workers with these scopes. Each one is Quorum's and has cached its app shell, except for `/blog/`. */
function stubServiceWorkers(...scopes: readonly string[]): void {
  vi.stubGlobal('navigator', {
    serviceWorker: { getRegistrations: () => Promise.resolve(scopes.map((scope) => ({ scope: origin + scope }))) },
  });
  const shellUrls = scopes.filter((scope) => scope !== '/blog/').map((scope) => `${origin}${scope}shell.html`);
  vi.stubGlobal('caches', {
    match: (url: string) =>
      Promise.resolve(shellUrls.includes(url) ? new Response('<title>Quorum</title>') : undefined),
  });
}

const stubDatabases = (...names: readonly string[]) =>
  vi.stubGlobal('indexedDB', { databases: () => Promise.resolve(names.map((name) => ({ name, version: 1 }))) });

/** Saves a value as an older version would have, which always used the plain storage names (without a base path). */
const simulateLegacyVisit = () => localStorage.setItem('quorum.first', '{"isReturning":true}');

beforeEach(() => localStorage.clear());
afterEach(() => vi.unstubAllGlobals());

test('the first deployment on a host uses the plain names, and a second one gets names of its own', async () => {
  expect(await chooseDatabaseName('/quorum/')).toBe('quorum');
  expect(await chooseDatabaseName('/quorum-next/')).toBe('quorum/quorum-next/');
  stubServiceWorkers('/quorum/', '/quorum-next/');
  expect(await chooseDatabaseName('/quorum/')).toBe('quorum');
  expect(await chooseDatabaseName('/quorum-next/')).toBe('quorum/quorum-next/');
});

test('a deployment at the root of a host and one below it do not share names either', async () => {
  expect(await chooseDatabaseName('/quorum/')).toBe('quorum');
  expect(await chooseDatabaseName('/')).toBe('quorum/');
});

test('a log from an old version belongs to the deployment whose service worker is on the device', async () => {
  simulateLegacyVisit();
  stubServiceWorkers('/quorum/');
  expect(await chooseDatabaseName('/quorum-next/')).toBe('quorum/quorum-next/');
  stubServiceWorkers('/quorum/', '/quorum-next/');
  expect(await chooseDatabaseName('/quorum-next/')).toBe('quorum/quorum-next/');
  expect(await chooseDatabaseName('/quorum/')).toBe('quorum');
});

test('a log from an old version is found even if the browser has no service workers', async () => {
  simulateLegacyVisit();
  vi.stubGlobal('navigator', {});
  expect(await chooseDatabaseName('/quorum/')).toBe('quorum');
});

test('a log from an old version is found even if only another project has a service worker', async () => {
  simulateLegacyVisit();
  stubServiceWorkers('/blog/');
  expect(await chooseDatabaseName('/quorum/')).toBe('quorum');
});

test('two deployments still find their own logs if localStorage is lost, whichever is opened first', async () => {
  stubDatabases('quorum', 'quorum/quorum-next/');
  stubServiceWorkers('/quorum/', '/quorum-next/');
  expect(await chooseDatabaseName('/quorum-next/')).toBe('quorum/quorum-next/');
  expect(await chooseDatabaseName('/quorum/')).toBe('quorum');
  localStorage.clear();
  expect(await chooseDatabaseName('/quorum/')).toBe('quorum');
  expect(await chooseDatabaseName('/quorum-next/')).toBe('quorum/quorum-next/');
});

test('if the browser denies storage, the app starts with the plain names', async () => {
  expect(await chooseDatabaseName('/quorum/')).toBe('quorum');
  vi.stubGlobal('localStorage', undefined);
  expect(await chooseDatabaseName('/quorum-next/')).toBe('quorum');
});

test('the first paint of each deployment uses the theme that was chosen there', async () => {
  await chooseDatabaseName('/quorum/');
  saveFirstPaint({ theme: 'dark' });
  await chooseDatabaseName('/quorum-next/');
  saveFirstPaint({ theme: 'light' });
  runBootScript('/quorum/');
  expect(document.documentElement.dataset['theme']).toBe('dark');
  runBootScript('/quorum-next/');
  expect(document.documentElement.dataset['theme']).toBe('light');
});

test('a second course at the same URL gets names of its own, and never paints with the first one’s theme', async () => {
  expect(await chooseDatabaseName('/', 'ferries')).toBe('quorum');
  saveFirstPaint({ theme: 'dark' });
  delete document.documentElement.dataset['theme'];
  runBootScript('/', 'moon');
  expect(document.documentElement.dataset['theme']).toBeUndefined();
  expect(await chooseDatabaseName('/', 'moon')).toBe('quorum@moon');
  saveFirstPaint({ theme: 'light' });
  runBootScript('/', 'ferries');
  expect(document.documentElement.dataset['theme']).toBe('dark');
  expect(await chooseDatabaseName('/', 'ferries')).toBe('quorum');
});
