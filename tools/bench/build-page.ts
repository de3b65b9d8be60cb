import { join } from 'node:path';
import preact from '@preact/preset-vite';
import { build } from 'vite';

/**
 * Builds one of the benchmark pages in the same way as the app, and returns the output folder. The pages are in folders
 * next to this file: `floor` is a minimal Preact page to compare against, and `page` runs sync.
 */
export async function buildBenchPage(root: string, folder: string, page: 'floor' | 'page'): Promise<string> {
  const outDir = join(folder, page);
  await build({
    configFile: false,
    root: join(root, 'tools/bench', page),
    base: '/',
    logLevel: 'error',
    plugins: [preact({ reactAliasesEnabled: false })],
    build: {
      outDir,
      emptyOutDir: true,
      target: 'es2022',
      modulePreload: { polyfill: false },
      reportCompressedSize: false,
    },
    worker: { format: 'es' },
  });
  return outDir;
}
