// Serves a built site in the way that GitHub Pages does: a folder's address ends with a slash, a missing page gets
// 404.html, and text is compressed.
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join, normalize, resolve, sep } from 'node:path';
import { gzipSync } from 'node:zlib';
import { siteHeaders } from './site-headers.mjs';

/** @import { IncomingMessage, ServerResponse } from 'node:http' */
/** @typedef {Awaited<ReturnType<typeof serve>>} ServedSite */
/** @typedef {{ root: string, base: string, noStore: boolean, readFile: (file: string) => Buffer }} SiteOptions */
/** @typedef {SiteOptions & { bodies: Map<string, { body: Buffer, etag: string }> }} Site */

/** @type {Record<string, string>} */
const CONTENT_TYPES = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.webmanifest': 'application/manifest+json; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
  '.xml': 'application/xml; charset=utf-8',
  '.wasm': 'application/wasm',
  '.woff2': 'font/woff2',
  '.png': 'image/png',
  '.ico': 'image/x-icon',
};

/**
 * Starts serving the folder `root` under the path `base`, which begins and ends with a slash. Port 0 takes any free
 * port. `noStore` forbids caching, so that a test always gets its responses from the server. Every file is sent with
 * the headers of an export. Resolves to the site's URL and to `close`, which stops the server and closes open
 * connections at once.
 * @param {Partial<SiteOptions> & { root: string, port?: number, host?: string }} options
 */
export async function serve({
  root,
  base = '/',
  port = 0,
  host = 'localhost',
  noStore = false,
  readFile = readFileSync,
}) {
  const site = { root: resolve(root), base, noStore, readFile, bodies: new Map() };
  const server = createServer((request, response) => {
    try {
      respond(site, request, response);
    } catch (error) {
      // The reason may name folders of this computer, so other devices do not get it.
      console.error(`Failed to serve ${JSON.stringify(request.url)}: ${String(error)}`);
      response.writeHead(500, { 'content-type': 'text/plain' }).end('Server error');
    }
  });
  await once(server.listen(port, host), 'listening');
  const address = /** @type {import('node:net').AddressInfo} */ (server.address());
  /** @returns {Promise<void>} */
  const close = () =>
    new Promise((done) => {
      server.close(() => done());
      server.closeAllConnections();
    });
  return { url: `http://${host.includes(':') ? `[${host}]` : host}:${address.port}${base}`, close };
}

/** @type {(site: Site, request: IncomingMessage, response: ServerResponse) => void} */
function respond(site, request, response) {
  if (request.method !== 'GET' && request.method !== 'HEAD') return void response.writeHead(405).end();
  const { pathname, search } = new URL(request.url ?? '/', 'http://localhost');
  const { file, status } = resolvePath(site, pathname);
  const cacheControl = chooseCacheControl(site, pathname, status);
  // Two slashes at the beginning would name another host.
  const location = `${pathname.replace(/^\/+/, '/')}/${search}`;
  if (status === 301) return void response.writeHead(301, { location, 'cache-control': cacheControl }).end();
  if (!file) return void response.writeHead(404, { 'content-type': 'text/plain' }).end('Not found');

  const type = CONTENT_TYPES[extname(file)] ?? 'application/octet-stream';
  const isZipped = /^text|json|xml/.test(type) && /\bgzip\b/.test(String(request.headers['accept-encoding']));
  const { body, etag } = readBody(site, file, isZipped);
  const headers = {
    'content-type': type,
    'cache-control': cacheControl,
    vary: 'accept-encoding',
    ...siteHeaders,
    etag,
    ...(isZipped && { 'content-encoding': 'gzip' }),
  };
  if (status === 200 && request.headers['if-none-match'] === etag) return void response.writeHead(304, headers).end();
  response.writeHead(status, { ...headers, 'content-length': body.length });
  response.end(request.method === 'HEAD' ? undefined : body);
}

/**
 * Another project may use this port next, so the browser may only reuse a response without asking if its URL can't be
 * that project's. That's true of the files in `assets` and `content`, whose names contain a hash.
 * @type {(site: Site, pathname: string, status: number) => string}
 */
function chooseCacheControl({ base, noStore }, pathname, status) {
  if (noStore) return 'no-store';
  const isHashed = ['assets/', 'content/'].some((folder) => pathname.startsWith(base + folder));
  return isHashed && status === 200 ? 'max-age=600' : 'no-cache';
}

/**
 * Finds the file for a path. A folder is redirected to its URL with a slash.
 * @type {(site: Site, pathname: string) => { status: 200 | 301 | 404, file?: string }}
 */
function resolvePath({ root, base }, pathname) {
  const path = decode(pathname);
  if (`${path}/` === base) return { status: 301 };
  if (path === undefined || !path.startsWith(base)) return { status: 404 };
  const file = normalize(join(root, path.slice(base.length)));
  if (file !== root && !file.startsWith(root + sep)) return { status: 404 };
  const stat = existsSync(file) ? statSync(file) : undefined;
  if (stat?.isFile() && !path.endsWith('/')) return { status: 200, file };
  if (stat?.isDirectory() && !path.endsWith('/')) return { status: 301 };
  const page = path.endsWith('/') ? join(file, 'index.html') : `${file}.html`;
  if (existsSync(page)) return { status: 200, file: page };
  const notFound = join(root, '404.html');
  return existsSync(notFound) ? { status: 404, file: notFound } : { status: 404 };
}

/** @param {string} pathname */
function decode(pathname) {
  try {
    return decodeURIComponent(pathname);
  } catch {
    return undefined;
  }
}

/**
 * Bodies are cached, so a file is only compressed again after it has changed.
 * @type {(site: Site, file: string, isZipped: boolean) => { body: Buffer, etag: string }}
 */
function readBody({ bodies, readFile }, file, isZipped) {
  const key = `${file} ${statSync(file).mtimeMs} ${isZipped}`;
  const cached = bodies.get(key);
  if (cached) return cached;
  const bytes = readFile(file);
  const etag = `"${hash('sha256', bytes, 'base64url').slice(0, 16)}${isZipped ? '-gzip' : ''}"`;
  const entry = { body: isZipped ? gzipSync(bytes, { level: 9 }) : bytes, etag };
  bodies.set(key, entry);
  return entry;
}
