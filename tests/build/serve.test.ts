import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { formatHeadersFile } from '#build/hosting/site-headers.mjs';
import { serve, type ServedSite } from '#build/hosting/serve.mjs';

let root: string;
let site: ServedSite;

beforeAll(async () => {
  root = mkdtempSync(join(tmpdir(), 'quorum-serve-'));
  mkdirSync(join(root, 'site/learn/5.1'), { recursive: true });
  mkdirSync(join(root, 'site/assets'));
  writeFileSync(join(root, 'site/assets/start-AAAAAAAA.js'), 'start()');
  writeFileSync(join(root, 'secret.txt'), 'secret');
  writeFileSync(join(root, 'site/index.html'), 'home');
  writeFileSync(join(root, 'site/about.html'), 'about');
  writeFileSync(join(root, 'site/404.html'), 'shell');
  writeFileSync(join(root, 'site/boot.js'), 'boot()');
  writeFileSync(join(root, 'site/learn/5.1/index.html'), 'module');
  site = await serve({ root: join(root, 'site'), base: '/quorum/', noStore: true });
});

afterAll(async () => {
  await site.close();
  rmSync(root, { recursive: true });
});

/** Sends a request like a browser, but doesn't follow redirects or normalise the path. */
function ask(
  path: string,
  { url } = site,
): Promise<{ status: number | undefined; headers: Record<string, unknown>; text: string }> {
  const { hostname, port } = new URL(url);
  return new Promise((resolve, reject) => {
    const clientRequest = request({ hostname, port, path }, (response) => {
      let text = '';
      response.on('data', (chunk) => (text += chunk));
      response.on('end', () => resolve({ status: response.statusCode, headers: response.headers, text }));
    });
    clientRequest.on('error', reject).end();
  });
}

test('a URL with a trailing slash serves its folder’s index page', async () => {
  expect(await ask('/quorum/learn/5.1/')).toMatchObject({ status: 200, text: 'module' });
});

test('a URL without the trailing slash redirects to the URL with it, and keeps its query', async () => {
  const { status, headers } = await ask('/quorum/learn/5.1?from=here');
  expect([status, headers['location']]).toEqual([301, '/quorum/learn/5.1/?from=here']);
});

test('a page can be opened without its file extension', async () => {
  expect(await ask('/quorum/about')).toMatchObject({ status: 200, text: 'about' });
});

test('an unknown URL gets the 404 page with status 404', async () => {
  expect(await ask('/quorum/learn/9.9/')).toMatchObject({ status: 404, text: 'shell' });
});

test('other sites can’t embed a page in a frame', async () => {
  const { headers } = await ask('/quorum/');
  expect(headers['content-security-policy']).toBe("frame-ancestors 'none'");
});

test('every file is sent with the same headers as an export, which let a worker reach other hosts', async () => {
  const { headers } = await ask('/quorum/boot.js');
  const [rule, ...lines] = formatHeadersFile('/quorum/').trimEnd().split('\n');
  expect(rule).toBe('/quorum/*');
  const exportedHeaders = lines.map((line) => line.trim().split(': '));
  expect(exportedHeaders).toContainEqual(['Content-Security-Policy', "frame-ancestors 'none'"]);
  for (const [name = '', value] of exportedHeaders) expect(headers[name.toLowerCase()]).toBe(value);
});

test('the base path without its slash redirects to the site, and no redirect points to another host', async () => {
  expect((await ask('/quorum')).headers['location']).toBe('/quorum/');
  const rootSite = await serve({ root: join(root, 'site') });
  const { headers } = await ask('/.//other.test/..%2flearn', rootSite).finally(rootSite.close);
  expect(headers['location']).toBe('/other.test/..%2flearn/');
});

test.each(['/quorum/%00', '/quorum/boot.js/more'])('an impossible file path gets a 404: %s', async (path) => {
  expect((await ask(path)).status).toBe(404);
});

test('nothing is served outside the base path', async () => {
  expect(await ask('/learn/')).toMatchObject({ status: 404, text: 'Not found' });
});

test.each(['/quorum/../secret.txt', '/quorum/..%2fsecret.txt', '/quorum/%2e%2e/secret.txt', '/quorum/%'])(
  'a path can’t escape the site’s folder: %s',
  async (path) => {
    expect((await ask(path)).text).not.toBe('secret');
  },
);

test('a script has the correct content type, and isn’t cached if noStore is set', async () => {
  const { headers } = await ask('/quorum/boot.js');
  expect(headers['content-type']).toBe('text/javascript; charset=utf-8');
  expect(headers['cache-control']).toBe('no-store');
});

test('the browser has to ask again for any URL that another project on the port could have', async () => {
  const cachedSite = await serve({ root: join(root, 'site') });
  const paths = ['/', '/boot.js', '/learn/5.1', '/assets/missing-AAAAAAAA.js', '/assets/start-AAAAAAAA.js'];
  const responses = await Promise.all(paths.map((path) => ask(path, cachedSite))).finally(cachedSite.close);
  const reusablePaths = paths.filter((_, i) => responses[i]?.headers['cache-control'] !== 'no-cache');
  expect(reusablePaths).toEqual(['/assets/start-AAAAAAAA.js']);
});

test('text is compressed for clients that accept it', async () => {
  const response = await fetch(`${site.url}boot.js`, { headers: { 'accept-encoding': 'gzip' } });
  expect(response.headers.get('content-encoding')).toBe('gzip');
  expect(await response.text()).toBe('boot()');
});
