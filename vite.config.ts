import { defineConfig } from 'vite';
import { browserCheckPlugin, browserFallbacksPlugin } from './build/browsers/browsers-plugin.ts';
import { buildTargets } from './build/browsers/oldest-browsers.ts';
import { computeBuildId } from './build/build-id.ts';
import { contentPlugin } from './build/content-plugin.ts';
import { licencePlugins } from './build/licences/licences-plugin.ts';
import { previewPlugin } from './build/preview-plugin.ts';
import { createClassNameGenerator } from './build/css-names.ts';
import { buildChunkGroups, chunkRules, getCompileHint } from './build/chunk-groups.ts';
import { rendererStylesPlugin } from './build/renderer-styles.ts';
import { sharedWorkersPlugin } from './build/shared-workers.ts';
import { stripSqliteWorkersPlugin } from './build/strip-sqlite-workers.ts';
import { sitePlugin } from './build/site-plugin.ts';
import manifest from './package.json' with { type: 'json' };

const root = import.meta.dirname;

/** Where the app is served from: `/`, or a folder of a host, as in `BASE_PATH=/quorum/`. */
const base = process.env['BASE_PATH'] || '/';
if (!/^\/([\w.~-]+\/)*$/.test(base)) throw new Error(`BASE_PATH must begin and end with a slash, unlike ${base}`);

export default defineConfig(({ command }) => {
  const id = command === 'build' ? computeBuildId(root) : 'development';
  const licences = licencePlugins(root);
  return {
    root,
    base,
    // SQLite finds its WebAssembly beside its own file, so the development server must not move that.
    optimizeDeps: { exclude: ['@sqlite.org/sqlite-wasm'] },
    plugins: [
      // The preset loads Babel for hot reloading and the developer tools. A build needs only the JSX of tsconfig.json.
      command === 'serve' && import('@preact/preset-vite').then(({ preact }) => preact({ reactAliasesEnabled: false })),
      contentPlugin(),
      previewPlugin(),
      sharedWorkersPlugin(),
      browserCheckPlugin(root),
      browserFallbacksPlugin(root, [licences.collect]),
      rendererStylesPlugin(),
      sitePlugin(id),
      licences.collect,
      licences.write,
    ],
    define: {
      'import.meta.env.BUILD_ID': JSON.stringify(id),
      'import.meta.env.VERSION': JSON.stringify(manifest.version),
    },
    css: { modules: { generateScopedName: createClassNameGenerator(root, command !== 'build') } },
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
          postBanner: getCompileHint,
          codeSplitting: { groups: command === 'build' ? buildChunkGroups(root, chunkRules) : [] },
        },
      },
      assetsInlineLimit: 0,
      reportCompressedSize: false,
    },
    // A worker needs nearly all of its code at once, so it gets a single file.
    worker: {
      format: 'es',
      plugins: () => [stripSqliteWorkersPlugin(), browserCheckPlugin(root), licences.collect],
      rolldownOptions: { checks: { bundlerTimings: false }, output: { codeSplitting: false } },
    },
  };
});
