// Serves a built site in the way that GitHub Pages does: a folder's address ends with a slash, a missing page gets
// 404.html, and text is compressed.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join, normalize, resolve, sep } from 'node:path';
import { gzipSync } from 'node:zlib';
import { siteHeaders } from './site-headers.mjs';

const types = {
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
const isText = (type) => /^text|json|xml|javascript/.test(type);

/**
 * Starts serving the folder `root` under the path `base`, which begins and ends with a slash. Port 0 takes any free
 * port. `noStore` forbids caching, so that a test always gets its answers from the server. Every file is sent with the
 * headers of an export. Resolves to the site's address and to `close`, which stops the server and closes open
 * connections at once.
 * @param {{ root: string, base?: string, port?: number, host?: string, noStore?: boolean,
 *   readFile?: (file: string) => Buffer }} options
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
      answer(site, request, response);
    } catch (error) {
      // The reason may name folders of this computer, so other devices do not get it.
      console.error(`Failed to serve ${JSON.stringify(request.url)}: ${String(error)}`);
      response.writeHead(500, { 'content-type': 'text/plain' }).end('Server error');
    }
  });
  await new Promise((done, fail) => {
    server.once('error', fail);
    server.listen(port, host, done);
  });
  const close = () =>
    new Promise((done) => {
      server.close(done);
      server.closeAllConnections();
    });
  return { url: `http://${host.includes(':') ? `[${host}]` : host}:${server.address().port}${base}`, close };
}

function answer(site, request, response) {
  if (request.method !== 'GET' && request.method !== 'HEAD') return void response.writeHead(405).end();
  const { pathname, search } = new URL(request.url, 'http://localhost');
  const found = find(site, pathname);
  // Two slashes at the beginning would name another host.
  const location = `${pathname.replace(/^\/+/, '/')}/${search}`;
  if (found.folder) return void response.writeHead(301, { location }).end();
  if (!found.file) return void response.writeHead(404, { 'content-type': 'text/plain' }).end('Not found');
  send(site, request, response, found);
}

/** @typedef {Awaited<ReturnType<typeof serve>>} ServedSite */

/**
 * Finds the file for a path. If the path is a folder, says so, because a folder is redirected to its address with a
 * slash.
 */
function find({ root, base }, pathname) {
  const path = decode(pathname);
  if (`${path}/` === base) return { folder: true };
  if (path === undefined || !path.startsWith(base)) return {};
  const file = normalize(join(root, path.slice(base.length)));
  if (file !== root && !file.startsWith(root + sep)) return {};
  const stat = existsSync(file) ? statSync(file) : undefined;
  if (stat?.isFile() && !path.endsWith('/')) return { file, status: 200 };
  if (stat?.isDirectory() && !path.endsWith('/')) return { folder: true };
  const page = path.endsWith('/') ? join(file, 'index.html') : `${file}.html`;
  if (existsSync(page)) return { file: page, status: 200 };
  const notFound = join(root, '404.html');
  return existsSync(notFound) ? { file: notFound, status: 404 } : {};
}

function decode(pathname) {
  try {
    return decodeURIComponent(pathname);
  } catch {
    return undefined;
  }
}

function send(site, request, response, { file, status }) {
  const type = types[extname(file)] ?? 'application/octet-stream';
  const mayZip = isText(type) && /\bgzip\b/.test(request.headers['accept-encoding'] ?? '');
  const { body, etag } = read(site, file, mayZip);
  const headers = {
    'content-type': type,
    'cache-control': site.noStore ? 'no-store' : 'max-age=600',
    vary: 'accept-encoding',
    ...siteHeaders,
    etag,
    ...(mayZip && { 'content-encoding': 'gzip' }),
  };
  if (status === 200 && request.headers['if-none-match'] === etag) return void response.writeHead(304, headers).end();
  response.writeHead(status, { ...headers, 'content-length': body.length });
  response.end(request.method === 'HEAD' ? undefined : body);
}

/** The bytes of a file. They are kept, so a file is compressed again only after it has changed. */
function read({ bodies, readFile }, file, isZipped) {
  const key = `${file} ${statSync(file).mtimeMs} ${isZipped}`;
  const known = bodies.get(key);
  if (known) return known;
  const bytes = readFile(file);
  const etag = `"${createHash('sha256').update(bytes).digest('base64url').slice(0, 16)}${isZipped ? '-gzip' : ''}"`;
  const entry = { body: isZipped ? gzipSync(bytes, { level: 9 }) : bytes, etag };
  bodies.set(key, entry);
  return entry;
}
