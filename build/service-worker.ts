import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
// The package's entry would also load Rollup and Babel, which only its other functions need.
import { injectManifest } from 'workbox-build/build/inject-manifest.js';

/** Prerendered pages that are kept on the device, so that they start fastest: the four tabs and the daily review. */
const keptPages: readonly string[] = ['/', '/learn/', '/practise/', '/review/', '/you/'];

/**
 * The other files that are kept on the device. The app renders all other pages there from the shell and the content.
 */
const files = [
  'shell.html',
  'boot.js',
  'repair.js',
  'fallbacks.js',
  'manifest.webmanifest',
  'icons/icon.svg',
  'icons/icon-192.png',
  'assets/**/*.{js,css,wasm,woff2}',
  'content/**/*.json',
];

interface ServiceWorkerParts {
  /** The path of the built worker, which does not have its list of files yet. */
  readonly built: string;
  readonly outDir: string;
  /** Paths of the prerendered pages. */
  readonly pages: readonly string[];
}

/** Writes `sw.js`, which is the worker with the list of files that it keeps. */
export async function writeServiceWorker({ built, outDir, pages }: ServiceWorkerParts): Promise<void> {
  const pageFiles = pages.filter((path) => keptPages.includes(path)).map((path) => `${path.slice(1)}index.html`);
  const startScript = /data-late="modulepreload"[^>]*\/([^/"]+\.js)"/.exec(
    readFileSync(join(outDir, 'shell.html'), 'utf8'),
  );
  if (!startScript) throw new Error('shell.html names no start script');
  const code = readFileSync(built, 'utf8')
    .replace('self.__SITE_NAMES', JSON.stringify(readdirSync(outDir)))
    .replace('self.__START_SCRIPT', JSON.stringify(startScript[1]));
  writeFileSync(built, code);
  const { warnings } = await injectManifest({
    swSrc: built,
    swDest: `${outDir}/sw.js`,
    globDirectory: outDir,
    globPatterns: [...files, ...pageFiles],
    // These names contain a hash of the content, so the files need no revision.
    dontCacheBustURLsMatching: /^(assets|content)\//,
    manifestTransforms: [
      (entries) => ({
        manifest: entries.map(({ url, revision, size }) => {
          const hash = createHash('sha256')
            .update(readFileSync(join(outDir, url)))
            .digest('base64');
          // Hosts may rewrite a page, so the worker checks it in another way (`src/device/service-worker/page-version.ts`).
          if (url.endsWith('.html')) return { url, revision: hash, size };
          return { url, revision: revision && hash.slice(0, 8), integrity: `sha256-${hash}`, size };
        }),
      }),
    ],
  });
  if (warnings.length > 0) throw new Error(`${relative(process.cwd(), outDir)}/sw.js: ${warnings.join('; ')}`);
}
