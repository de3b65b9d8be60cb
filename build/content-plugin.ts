import { resolve, sep } from 'node:path';
import type { Plugin, ViteDevServer } from 'vite';
import { findCourseFolder } from '#authoring/course-folder.ts';
import type { CompiledCourse } from '#authoring/build-content.ts';
import { loadContentForBuild, type ContentForBuild } from './content-for-build.ts';
import { CONTENT_CHANGED, hotUpdateListenerCode } from './dev/content-changed.ts';
import { startLiveContent, type LiveContentListeners, type LiveContent } from './dev/live-content.ts';

const virtualId = 'virtual:content';
const resolvedId = `\0${virtualId}`;
/** The course's own colours are added to this stylesheet. */
const tokensFile = /\/src\/view\/ui\/styles\/tokens\.css$/;

/**
 * Checks and compiles the course, and serves the files. In the build they are assets under `content/` with a hash in
 * their names, and the development server answers the same paths. The module `virtual:content` tells the app which name
 * has which hash. The build's mode decides which issues stop it, while the development server only reports them.
 */
export function contentPlugin(): Plugin {
  let root = process.cwd();
  let base = '/';
  let mode = 'production';
  let live: LiveContent | undefined;
  let built: ContentForBuild | undefined;
  const forBuild = () => (built ??= loadContentForBuild(root, mode));
  const current = async (): Promise<CompiledCourse> => live?.current() ?? forBuild();
  return {
    name: 'quorum-content',

    // While an author works, the course may get its first puzzle at any moment, so only a build leaves the lab out.
    config(config, { command, mode: chosenMode }) {
      mode = chosenMode;
      root = resolve(config.root ?? root);
      const isWithoutLab = command === 'build' && !forBuild().usesLab;
      return { define: { 'import.meta.env.WITHOUT_LAB': JSON.stringify(isWithoutLab) } };
    },

    configResolved(config) {
      base = config.base;
    },

    buildStart() {
      if (live || this.environment.name !== 'client') return;
      const { report } = forBuild();
      if (report !== null) this.environment.logger.warn(report);
    },

    resolveId: (id) => (id === virtualId ? resolvedId : undefined),

    async load(id) {
      if (id !== resolvedId) return undefined;
      return `export const contentFiles = ${JSON.stringify(hashesOf(await current()))};${live ? hotUpdateListenerCode : ''}`;
    },

    transform: {
      order: 'pre',
      filter: { id: tokensFile },
      handler: async (code) => code + (await current()).styles,
    },

    /** Only the build for the browser writes the files. The renderer and the service worker just need their names. */
    generateBundle() {
      if (this.environment.name !== 'client') return;
      for (const file of forBuild().files) this.emitFile({ type: 'asset', fileName: file.url, source: file.json });
    },

    configureServer(server) {
      const folder = findCourseFolder(root);
      live = startLiveContent(root, listenersOf(server));
      server.watcher.add(folder);
      server.watcher.on('all', (_, path) => {
        if (path.startsWith(folder + sep) && path.endsWith('.json')) live?.refresh();
      });
      server.middlewares.use((request, response, next) => {
        const path = (request.url ?? '').split('?')[0] ?? '';
        if (!path.startsWith(`${base}content/`)) return next();
        current().then(({ files }) => {
          const file = files.find((each) => path === base + each.url);
          if (file === undefined) return next();
          response.setHeader('Content-Type', 'application/json');
          // The hash is in the path, so a page fetches only the files that a save has changed.
          response.setHeader('Cache-Control', 'max-age=31536000, immutable');
          return response.end(file.json);
        }, next);
      });
    },

    closeBundle: () => live?.close(),
  };
}

const hashesOf = ({ files }: CompiledCourse): Record<string, string> =>
  Object.fromEntries(files.map((file) => [file.name, file.hash]));

const listenersOf = ({ config: { logger }, environments }: ViteDevServer): LiveContentListeners => ({
  onCompiled(now, before) {
    if (before === undefined) return;
    const hasNewStyles = now.styles !== before.styles;
    for (const { moduleGraph } of Object.values(environments)) {
      for (const [id, module] of moduleGraph.idToModuleMap) {
        if (id === resolvedId || (hasNewStyles && tokensFile.test(id))) moduleGraph.invalidateModule(module);
      }
    }
    if (hasNewStyles || before.files.length === 0) environments.client.hot.send({ type: 'full-reload' });
    else environments.client.hot.send(CONTENT_CHANGED, hashesOf(now));
  },
  onVerdict({ report, isCompiled }) {
    if (report === null) return logger.info('The content follows every rule.', { timestamp: true });
    logger.warn(report, { timestamp: true });
    // The open pages still show the course as it was before, so the issues cover them.
    if (!isCompiled) environments.client.hot.send({ type: 'error', err: { message: report, stack: '' } });
  },
});
