/**
 * Lets workers share chunks with the pages. Otherwise, Vite would bundle a second copy of everything a worker imports.
 */
import { basename, dirname, resolve } from 'node:path';
import type { Plugin } from 'vite';

/** The workers that share chunks with the pages. They may only import pure code. */
const CHUNK_SHARING_WORKERS = /^(design-search|search-worker)\.ts$/;

/**
 * This worker only shares `src/base` and the large packages. Many of its other modules are in chunks that start the
 * app, so it gets its own copies of them, whose IDs end with `WORKER_COPY_SUFFIX`.
 */
const IMPORT_WORKER_FILE = 'import-worker.ts';
const IMPORT_WORKER_SHARED_IMPORTS = /^(#base\/|markdown-it$|htmlparser2$|jsonc-parser$|@noble\/hashes\/)/;
export const WORKER_COPY_SUFFIX = '?worker-copy';

/**
 * Matches a worker's URL, as in `new URL('../workers/search-worker.ts', import.meta.url)`. Captures the path and the
 * file name.
 */
const WORKER_URL_PATTERN = /new URL\('(\.\.?\/[\w./-]*workers?\/([\w-]+\.ts))', import\.meta\.url\)/g;

export function sharedWorkersPlugin(): Plugin {
  return {
    name: 'quorum:shared-workers',
    apply: 'build',
    enforce: 'pre',
    applyToEnvironment: ({ name }) => name === 'client',

    // A copied module's imports are copied too, unless they're shared.
    async resolveId(source, importer, options) {
      if (!importer?.endsWith(WORKER_COPY_SUFFIX)) return null;
      const resolution = await this.resolve(source, importer.slice(0, -WORKER_COPY_SUFFIX.length), options);
      return resolution && !IMPORT_WORKER_SHARED_IMPORTS.test(source)
        ? { ...resolution, id: resolution.id + WORKER_COPY_SUFFIX }
        : resolution;
    },

    transform: {
      filter: { code: 'new Worker(' },
      handler(code, id) {
        return code.replaceAll(WORKER_URL_PATTERN, (match, path: string, file: string) => {
          if (!CHUNK_SHARING_WORKERS.test(file) && file !== IMPORT_WORKER_FILE) return match;
          const workerId = resolve(dirname(id), path) + (file === IMPORT_WORKER_FILE ? WORKER_COPY_SUFFIX : '');
          const name = basename(file, '.ts');
          // Emit the worker as another entry of this build, and point its URL at that chunk.
          return `import.meta.ROLLUP_FILE_URL_${this.emitFile({ type: 'chunk', id: workerId, name })}`;
        });
      },
    },
  };
}
