import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildPrecacheList } from './precache-list.ts';

/** The prerendered pages that are precached so that they start fastest: the four tabs and the daily review. */
const precachedPages: readonly string[] = ['/', '/learn/', '/practise/', '/review/', '/you/'];

/** The other files to precache. The app renders every other page on the device, from the shell and the content. */
const precachePatterns = [
  'shell.html',
  'boot.js',
  'repair.js',
  'fallbacks.js',
  'manifest.webmanifest',
  'icons/icon.svg',
  'icons/icon-192.png',
  /^assets\/.+\.(js|css|wasm|woff2)$/,
  /^content\/.+\.json$/,
];

interface ServiceWorkerOptions {
  /** The path of the bundled service worker, whose placeholders haven't been filled in yet. */
  readonly bundlePath: string;
  readonly outDir: string;
  readonly courseId: string;
  /** Paths of the prerendered pages. */
  readonly pages: readonly string[];
}

/** Writes `sw.js`, filling in the precache list, the entry script's name, the course's ID and the site's top-level file names. */
export function writeServiceWorker({ bundlePath, outDir, courseId, pages }: ServiceWorkerOptions): void {
  const pageFiles = pages.filter((path) => precachedPages.includes(path)).map((path) => `${path.slice(1)}index.html`);
  // The shell's first deferred module link is the app's entry script. Capture its file name.
  const startScriptMatch = /data-late="modulepreload"[^>]*\/([^/"]+\.js)"/.exec(
    readFileSync(join(outDir, 'shell.html'), 'utf8'),
  );
  if (!startScriptMatch) throw new Error('shell.html names no start script');
  const code = readFileSync(bundlePath, 'utf8');
  if (!code.includes('self.__WB_MANIFEST')) throw new Error('the service worker has no place for its list of files');
  const precacheList = buildPrecacheList(outDir, [...precachePatterns, ...pageFiles]);
  const workerCode = code
    .replace('self.__SITE_NAMES', JSON.stringify(readdirSync(outDir)))
    .replace('self.__COURSE_ID', JSON.stringify(courseId))
    .replace('self.__START_SCRIPT', JSON.stringify(startScriptMatch[1]))
    .replace('self.__WB_MANIFEST', () => JSON.stringify(precacheList));
  writeFileSync(join(outDir, 'sw.js'), workerCode);
}
