/** Measures a built site by reading its files. Sizes are gzipped, because that's what a learner downloads. */
import { existsSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { gzipSync } from 'node:zlib';
import { isOptionalFile, isOnDemandFile } from '#device/service-worker/file-groups.ts';
import { listFiles } from '#build/hosting/list-files.mjs';

export interface FileSize {
  /** The path of the file in the site. */
  readonly file: string;
  readonly gzipBytes: number;
}

export interface SiteBytes {
  /** The base path that the site was built for, such as `/`. */
  readonly base: string;
  /** The path of every file in the site. */
  readonly files: readonly string[];
  readonly pages: readonly string[];
  readonly chunks: readonly FileSize[];
  readonly bootScript: FileSize;
  readonly serviceWorker: FileSize;
  /** The app and the core course, which the service worker downloads first. */
  readonly precache: readonly FileSize[];
  /** The files that the service worker downloads later, when the device is idle. */
  readonly optional: readonly FileSize[];
  /** The files that are only cached once a learner needs them. They have no size budget. */
  readonly onDemand: readonly FileSize[];
  /** Lists the JavaScript that a page loads at startup: its scripts, its preloads and all their static imports. */
  readonly listStartupScripts: (page: string) => readonly FileSize[];
  /** Returns the chunks that a chunk imports directly. */
  readonly listChunkImports: (chunk: string) => {
    readonly static: readonly string[];
    readonly dynamic: readonly string[];
  };
  /** Returns the text of a file in the site. */
  readonly read: (file: string) => string;
}

export const sumGzipBytes = (sizes: readonly FileSize[]): number =>
  sizes.reduce((sum, { gzipBytes }) => sum + gzipBytes, 0);

/** Measures the site in the folder `dist`. Throws if it hasn't been built. */
export function measureSiteBytes(dist: string): SiteBytes {
  if (!existsSync(join(dist, 'version.json'))) throw new Error('there is no build: run `npm run build` first');
  const read = memoiseByFile((file) => readFileSync(join(dist, file), 'utf8'));
  const measure = memoiseByFile((file): FileSize => ({
    file,
    gzipBytes: gzipSync(readFileSync(join(dist, file)), { level: 9 }).length,
  }));
  const { base } = JSON.parse(read('version.json')) as { base: string };
  const files = listFiles(dist).toSorted();

  const listChunkImports = memoiseByFile((chunk) => {
    const code = read(chunk);
    const findImportPaths = (pattern: RegExp) =>
      [...code.matchAll(pattern)].map(([, name]) => join(chunk, '..', name ?? '').replaceAll(sep, '/'));
    return {
      static: findImportPaths(/\b(?:import|from)\s*["']\.\/([^"']+\.js)["']/g),
      dynamic: findImportPaths(/\bimport\(\s*["'`]\.\/([^"'`]+\.js)["'`]/g),
    };
  });

  const listStartupScripts = (page: string) => {
    // Matches `<script src="…">`, and the deferred module links that `boot.js` activates for every learner.
    const scriptMatches = read(page).matchAll(
      /<(?:script\b[^>]*\ssrc|link data-late="modulepreload"[^>]*\shref)="([^"]+)"/g,
    );
    const startupFiles = new Set<string>();
    const addWithImports = (file: string) => {
      if (startupFiles.has(file)) return;
      startupFiles.add(file);
      listChunkImports(file).static.forEach(addWithImports);
    };
    for (const [, url] of scriptMatches) addWithImports((url ?? '').slice(base.length));
    return [...startupFiles].map(measure);
  };

  const cachedFiles = parsePrecacheUrls(read('sw.js')).map(measure);

  return {
    base,
    files,
    pages: files.filter((file) => file.endsWith('.html')),
    chunks: files.filter((file) => /^assets\/.*\.js$/.test(file)).map(measure),
    bootScript: measure('boot.js'),
    serviceWorker: measure('sw.js'),
    precache: cachedFiles.filter(({ file }) => !isOptionalFile(file) && !isOnDemandFile(file)),
    optional: cachedFiles.filter(({ file }) => isOptionalFile(file)),
    onDemand: cachedFiles.filter(({ file }) => isOnDemandFile(file)),
    listStartupScripts,
    listChunkImports,
    read,
  };
}

/** Caches the result for each file, because hundreds of pages start with the same files. */
function memoiseByFile<Value>(compute: (file: string) => Value): (file: string) => Value {
  const results = new Map<string, Value>();
  return (file) => {
    const result = results.get(file) ?? compute(file);
    results.set(file, result);
    return result;
  };
}

/** Extracts the URLs from the precache list that the build wrote into the service worker. */
function parsePrecacheUrls(workerCode: string): string[] {
  return [...workerCode.matchAll(/"revision":(?:null|"[^"]+"),"url":"([^"]+)"/g)].map(([, url]) => url ?? '');
}
