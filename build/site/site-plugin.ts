/**
 * Builds the app, the renderer (which renders pages in Node), every page and finally the service worker, in that order.
 */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { minifySync, type Plugin, type ResolvedConfig } from 'vite';
import { findCourseFolder } from '#authoring/course-folder.ts';
import { takeClientBundle, type ClientBundle } from '#build/bundle/client-bundle.ts';
import { loadContentFromDisk, type DiskContent } from '#build/content/content-from-disk.ts';
import { renderIconPng, appIcons } from './icons.ts';
import { prerender } from './prerender.ts';
import { writeServiceWorker } from './service-worker.ts';
import { readManifestScreenshots, buildWebManifest } from './web-manifest.ts';

export function sitePlugin(buildId: string): Plugin {
  let config: ResolvedConfig;
  // The client build sets these two, and the prerendering step reads them.
  let client: ClientBundle | undefined;
  let content: DiskContent | undefined;
  // This folder is inside node_modules so that the renderer can resolve its packages. Its name includes the process ID,
  // so that concurrent builds don't overwrite each other.
  const tempFolder = `node_modules/.cache/quorum-${process.pid}`;

  return {
    name: 'quorum:site',
    apply: 'build',

    config: () => ({
      builder: { sharedConfigBuild: true },
      environments: {
        renderer: {
          consumer: 'server',
          build: {
            outDir: `${tempFolder}/renderer`,
            copyPublicDir: false,
            minify: false,
            rolldownOptions: {
              input: 'src/app/render.tsx',
              output: { entryFileNames: 'render.js' },
              // The renderer deliberately imports every screen statically, although the routes load them lazily.
              checks: { ineffectiveDynamicImport: false },
            },
          },
        },
        serviceWorker: {
          consumer: 'client',
          build: {
            outDir: `${tempFolder}/service-worker`,
            copyPublicDir: false,
            rolldownOptions: {
              input: 'src/device/service-worker/service-worker.ts',
              output: { format: 'iife', entryFileNames: 'sw.js', codeSplitting: false },
            },
          },
        },
      },
    }),

    configResolved(resolvedConfig) {
      config = resolvedConfig;
    },

    generateBundle: {
      order: 'post',
      async handler(_, bundle) {
        if (this.environment.name !== 'client') return;
        const importsByModule = new Map(
          [...this.getModuleIds()].map((id) => [id, this.getModuleInfo(id)?.importedIds ?? []]),
        );
        client = takeClientBundle(bundle, config.root, (id) => importsByModule.get(id) ?? []);
        for (const icon of appIcons) {
          this.emitFile({ type: 'asset', fileName: icon.file, source: renderIconPng(config.publicDir, icon) });
        }
        const courseFolder = findCourseFolder(config.root);
        for (const { file, png } of readManifestScreenshots(courseFolder)) {
          this.emitFile({ type: 'asset', fileName: file, source: png });
        }
        content = loadContentFromDisk(config.root);
        const manifest = buildWebManifest(config.base, courseFolder, await content.visit().content.track());
        this.emitFile({ type: 'asset', fileName: 'manifest.webmanifest', source: JSON.stringify(manifest) });
        // Records which sources a build folder or a deployed site was built from.
        const version = { id: buildId, base: config.base, mode: config.mode };
        this.emitFile({ type: 'asset', fileName: 'version.json', source: JSON.stringify(version) });
      },
    },

    async buildApp(builder) {
      const buildEnvironment = async (name: string) => {
        const environment = builder.environments[name];
        if (!environment) throw new Error(`the build has no environment ${name}`);
        await builder.build(environment);
      };
      const outDir = resolve(config.root, config.build.outDir);
      try {
        await buildEnvironment('client');
        if (!client || !content) throw new Error('the app was not built');
        for (const script of ['boot.js', 'repair.js']) minifyInPlace(join(outDir, script));
        await buildEnvironment('renderer');
        const pages = await prerender({
          client,
          rendererPath: resolve(config.root, tempFolder, 'renderer/render.js'),
          content,
          base: config.base,
          outDir,
        });
        await buildEnvironment('serviceWorker');
        const { id: courseId } = await content.visit().content.track();
        const bundlePath = join(config.root, tempFolder, 'service-worker/sw.js');
        writeServiceWorker({ bundlePath, outDir, courseId, pages });
        config.logger.info(`${pages.length} pages`);
      } finally {
        rmSync(join(config.root, tempFolder), { recursive: true, force: true });
      }
    },
  };
}

/** Minifies a script that's copied from `public/`, and so doesn't go through the bundler. */
function minifyInPlace(file: string): void {
  writeFileSync(file, minifySync(file, readFileSync(file, 'utf8')).code);
}
