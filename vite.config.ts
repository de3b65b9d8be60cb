import { defineConfig } from 'vite';
import { browserCheck, browserFallbacks } from './build/browsers/browsers-plugin.ts';
import { buildTargets } from './build/browsers/oldest-browsers.ts';
import { buildId } from './build/build-id.ts';
import { content } from './build/content-plugin.ts';
import { licencePlugins } from './build/licences/licences-plugin.ts';
import { preview } from './build/preview-plugin.ts';
import { cssNames } from './build/css-names.ts';
import { chunkGroups, chunks, compileHint } from './build/chunk-groups.ts';
import { rendererStyles } from './build/renderer-styles.ts';
import { sharedWorkers } from './build/shared-workers.ts';
import { sqliteAlone } from './build/strip-sqlite-workers.ts';
import { site } from './build/site-plugin.ts';
import manifest from './package.json' with { type: 'json' };

const root = import.meta.dirname;

/** Where the app is served from: `/`, or a folder of a host, as in `BASE_PATH=/quorum/`. */
const base = process.env['BASE_PATH'] || '/';
if (!/^\/([\w.~-]+\/)*$/.test(base)) throw new Error(`BASE_PATH must begin and end with a slash, unlike ${base}`);

export default defineConfig(({ command }) => {
  const id = command === 'build' ? buildId(root) : 'development';
  const licences = licencePlugins(root);
  return {
    root,
    base,
    // SQLite finds its WebAssembly beside its own file, so the development server must not move that.
    optimizeDeps: { exclude: ['@sqlite.org/sqlite-wasm'] },
    plugins: [
      // The preset loads Babel for hot reloading and the developer tools. A build needs only the JSX of tsconfig.json.
      command === 'serve' && import('@preact/preset-vite').then(({ preact }) => preact({ reactAliasesEnabled: false })),
      content(),
      preview(),
      sharedWorkers(),
      browserCheck(root),
      browserFallbacks(root, [licences.collect]),
      rendererStyles(),
      site(id),
      licences.collect,
      licences.write,
    ],
    define: {
      'import.meta.env.BUILD_ID': JSON.stringify(id),
      'import.meta.env.VERSION': JSON.stringify(manifest.version),
    },
    css: { modules: { generateScopedName: cssNames(root, command !== 'build') } },
    build: {
      target: buildTargets,
      // One stylesheet, which every page carries itself.
      cssCodeSplit: false,
      // A page names its own preloads; what a route needs later comes from the device in no time.
      modulePreload: {
        polyfill: false,
        resolveDependencies: (_file, dependencies, { hostType }) => (hostType === 'html' ? dependencies : []),
      },
      rolldownOptions: {
        // The catalog imports each protocol on demand, although they share a chunk and some import each other.
        checks: { ineffectiveDynamicImport: false, bundlerTimings: false },
        output: {
          postBanner: compileHint,
          codeSplitting: { groups: command === 'build' ? chunkGroups(root, chunks) : [] },
        },
      },
      assetsInlineLimit: 0,
      reportCompressedSize: false,
    },
    // A worker needs nearly all of its code at once, so it gets a single file.
    worker: {
      format: 'es',
      plugins: () => [sqliteAlone(), browserCheck(root), licences.collect],
      rolldownOptions: { checks: { bundlerTimings: false }, output: { codeSplitting: false } },
    },
  };
});
