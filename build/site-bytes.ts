/** Measures a built site by reading its files. Sizes are in gzip bytes, because that is what a learner downloads. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { gzipSync } from 'node:zlib';
import { isOptionalFile, getOnDemandFileName } from '../src/device/service-worker/file-groups.ts';

export interface FileSize {
  /** The path of the file in the site. */
  readonly file: string;
  readonly gzipBytes: number;
}

export interface SiteBytes {
  readonly base: string;
  readonly files: readonly string[];
  readonly pages: readonly string[];
  readonly chunks: readonly FileSize[];
  readonly bootScript: FileSize;
  readonly serviceWorker: FileSize;
  /** The app and the core course, which the service worker downloads first. */
  readonly precache: readonly FileSize[];
  /** What it downloads later, when the device is idle. */
  readonly optional: readonly FileSize[];
  /** What it keeps once a learner has needed it. No limit applies to these. */
  readonly onDemand: readonly FileSize[];
  /** The JavaScript that a page starts with: its scripts, its preloads, and all static imports of these. */
  readonly listStartupScripts: (page: string) => readonly FileSize[];
  /** The chunks that a chunk imports. */
  readonly importsOf: (chunk: string) => { readonly static: readonly string[]; readonly dynamic: readonly string[] };
  readonly read: (file: string) => string;
}

export const sumGzipBytes = (weights: readonly FileSize[]): number =>
  weights.reduce((sum, { gzipBytes }) => sum + gzipBytes, 0);

export function measureSiteBytes(dist: string): SiteBytes {
  if (!existsSync(join(dist, 'version.json'))) throw new Error('there is no build: run `npm run build` first');
  const read = oncePerFile((file) => readFileSync(join(dist, file), 'utf8'));
  const weigh = oncePerFile((file): FileSize => ({
    file,
    gzipBytes: gzipSync(readFileSync(join(dist, file)), { level: 9 }).length,
  }));
  const { base } = JSON.parse(read('version.json')) as { base: string };
  const files = readdirSync(dist, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) =>
      join(parentPath, name)
        .slice(dist.length + 1)
        .replaceAll(sep, '/'),
    )
    .toSorted();

  const importsOf = oncePerFile((chunk) => {
    const code = read(chunk);
    const beside = (pattern: RegExp) =>
      [...code.matchAll(pattern)].map(([, name]) => join(chunk, '..', name ?? '').replaceAll(sep, '/'));
    return {
      static: beside(/\b(?:import|from)\s*["']\.\/([^"']+\.js)["']/g),
      dynamic: beside(/\bimport\(\s*["'`]\.\/([^"'`]+\.js)["'`]/g),
    };
  });

  const startOf = (page: string) => {
    const scripts = read(page).matchAll(/<(?:script\b[^>]*\ssrc|link data-late="modulepreload"[^>]*\shref)="([^"]+)"/g);
    const found = new Set<string>();
    const add = (file: string) => {
      if (found.has(file)) return;
      found.add(file);
      importsOf(file).static.forEach(add);
    };
    for (const [, url] of scripts) add((url ?? '').slice(base.length));
    return [...found].map(weigh);
  };

  const kept = keptUrls(read('sw.js')).map(weigh);

  return {
    base,
    files,
    pages: files.filter((file) => file.endsWith('.html')),
    chunks: files.filter((file) => /^assets\/.*\.js$/.test(file)).map(weigh),
    bootScript: weigh('boot.js'),
    serviceWorker: weigh('sw.js'),
    precache: kept.filter(({ file }) => !isOptionalFile(file) && !getOnDemandFileName(file)),
    optional: kept.filter(({ file }) => isOptionalFile(file)),
    onDemand: kept.filter(({ file }) => getOnDemandFileName(file)),
    listStartupScripts: startOf,
    importsOf,
    read,
  };
}

/** Hundreds of pages start with the same files, so each result is kept. */
function oncePerFile<Value>(compute: (file: string) => Value): (file: string) => Value {
  const results = new Map<string, Value>();
  return (file) => {
    const result = results.get(file) ?? compute(file);
    results.set(file, result);
    return result;
  };
}

/** Reads the list of files that the build wrote into the service worker. */
function keptUrls(worker: string): string[] {
  return [...worker.matchAll(/"revision":(?:null|"[^"]+"),"url":"([^"]+)"/g)].map(([, url]) => url ?? '');
}
