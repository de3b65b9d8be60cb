/** Lets a worker and the pages load the same files. Otherwise Vite would build all imports of the worker twice. */
import { basename, dirname, resolve } from 'node:path';
import type { Plugin } from 'vite';

/** The workers that share files with the pages. They may import only pure code. */
const programs = /^(design-search|search-worker)\.ts$/;

/**
 * This worker shares only `src/base` and the large packages. Many of its other modules lie in chunks that start the
 * app, so it gets copies of them, whose ids end with `WORKER_COPY`.
 */
const COPYING_PROGRAM = 'import-worker.ts';
const sharedImports = /^(#base\/|markdown-it$|htmlparser2$|jsonc-parser$|@noble\/hashes\/)/;
export const WORKER_COPY_SUFFIX = '?worker-copy';

const workerUrl = /new URL\('(\.\.?\/[\w./-]*workers\/([\w-]+\.ts))', import\.meta\.url\)/g;

export function sharedWorkersPlugin(): Plugin {
  return {
    name: 'quorum:shared-workers',
    apply: 'build',
    enforce: 'pre',
    applyToEnvironment: ({ name }) => name === 'client',

    async resolveId(source, importer, options) {
      if (!importer?.endsWith(WORKER_COPY_SUFFIX)) return null;
      const found = await this.resolve(source, importer.slice(0, -WORKER_COPY_SUFFIX.length), options);
      return found && !sharedImports.test(source) ? { ...found, id: found.id + WORKER_COPY_SUFFIX } : found;
    },

    transform: {
      filter: { code: 'new Worker(' },
      handler(code, id) {
        return code.replaceAll(workerUrl, (written, path: string, file: string) => {
          if (!programs.test(file) && file !== COPYING_PROGRAM) return written;
          const program = resolve(dirname(id), path) + (file === COPYING_PROGRAM ? WORKER_COPY_SUFFIX : '');
          const name = basename(file, '.ts');
          return `import.meta.ROLLUP_FILE_URL_${this.emitFile({ type: 'chunk', id: program, name })}`;
        });
      },
    },
  };
}
