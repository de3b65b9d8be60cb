import { defineConfig } from 'vite';
import { browserCheckPlugin, browserFallbacksPlugin } from './build/browsers/browsers-plugin.ts';
import { buildTargets } from './build/browsers/oldest-browsers.ts';
import { computeBuildId } from './build/content/build-id.ts';
import { contentPlugin } from './build/content/content-plugin.ts';
import { licencePlugins } from './build/licences/licences-plugin.ts';
import { previewPlugin } from './build/preview/preview-plugin.ts';
import { createClassNameGenerator } from './build/bundle/css-names.ts';
import { buildChunkGroups, chunkRules, getCompileHint } from './build/bundle/chunk-groups.ts';
import { rendererStylesPlugin } from './build/bundle/renderer-styles.ts';
import { sharedWorkersPlugin } from './build/bundle/shared-workers.ts';
import { trimSqlitePlugin } from './build/bundle/trim-sqlite.ts';
import { sitePlugin } from './build/site/site-plugin.ts';
import manifest from './package.json' with { type: 'json' };

const root = import.meta.dirname;

/** The path that the app is served from: `/`, or a subfolder such as `BASE_PATH=/quorum/`. */
const base = process.env['BASE_PATH'] || '/';
if (!/^\/([\w.~-]+\/)*$/.test(base)) throw new Error(`BASE_PATH must begin and end with a slash, unlike ${base}`);

export default defineConfig(({ command }) => {
  const buildId = command === 'build' ? computeBuildId(root) : 'development';
  const licences = licencePlugins(root);
  return {
    root,
    base,
    // SQLite looks for its WebAssembly next to its own file, so the dev server mustn't pre-bundle it.
    optimizeDeps: { exclude: ['@sqlite.org/sqlite-wasm'] },
    plugins: [
      // The preset loads Babel for hot reloading and the developer tools. A build only needs the JSX settings in
      // tsconfig.json.
      command === 'serve' && import('@preact/preset-vite').then(({ preact }) => preact({ reactAliasesEnabled: false })),
      contentPlugin(),
      previewPlugin(),
      sharedWorkersPlugin(),
      browserCheckPlugin(root),
      browserFallbacksPlugin(root, [licences.collect]),
      rendererStylesPlugin(),
      sitePlugin(buildId),
      licences.collect,
      licences.write,
    ],
    define: {
      'import.meta.env.BUILD_ID': JSON.stringify(buildId),
      'import.meta.env.VERSION': JSON.stringify(manifest.version),
    },
    css: { modules: { generateScopedName: createClassNameGenerator(root, command !== 'build') } },
    build: {
      target: buildTargets,
      // Build a single stylesheet. Each page inlines the rules it needs first, and loads the full file later (see
      // `critical-css.ts`).
      cssCodeSplit: false,
      // Only HTML pages get preloads. Anything that a route needs later loads almost instantly from the device's cache.
      modulePreload: {
        polyfill: false,
        resolveDependencies: (_file, dependencies, { hostType }) => (hostType === 'html' ? dependencies : []),
      },
      rolldownOptions: {
        // The catalog imports each protocol dynamically, although they share a chunk and some import each other, so
        // don't warn about that.
        checks: { ineffectiveDynamicImport: false, bundlerTimings: false },
        output: {
          postBanner: getCompileHint,
          codeSplitting: { groups: command === 'build' ? buildChunkGroups(root, chunkRules) : [] },
        },
      },
      assetsInlineLimit: 0,
      reportCompressedSize: false,
    },
    // A worker needs nearly all of its code at once, so it gets a single file. The exceptions are the workers in
    // `shared-workers.ts`, which are built along with the pages.
    worker: {
      format: 'es',
      plugins: () => [trimSqlitePlugin(), browserCheckPlugin(root), licences.collect],
      rolldownOptions: { checks: { bundlerTimings: false }, output: { codeSplitting: false } },
    },
  };
});
