import { resolve, sep } from 'node:path';
import type { Plugin, ViteDevServer } from 'vite';
import type { TrackIndex } from '#content/compiled.ts';
import { findCourseFolder } from '#authoring/course-folder.ts';
import type { CompiledCourse } from '#authoring/build-content.ts';
import { loadContentForBuild, type ContentForBuild } from './content-for-build.ts';
import { CONTENT_CHANGED, hotUpdateListenerCode } from '#build/dev/content-changed.ts';
import { startLiveContent, type LiveContentListeners, type LiveContent } from '#build/dev/live-content.ts';

const VIRTUAL_MODULE_ID = 'virtual:content';
// By Vite's convention, the `\0` prefix stops other plugins from treating the ID as a file.
const RESOLVED_MODULE_ID = `\0${VIRTUAL_MODULE_ID}`;
/** The course's custom colours are appended to this stylesheet. */
const TOKENS_STYLESHEET = /\/src\/view\/ui\/styles\/tokens\.css$/;

/**
 * Checks and compiles the course, and serves the resulting files. A build emits them as assets under `content/` with
 * hashed names, and the dev server serves them at the same paths. The app gets each file's hash from the
 * `virtual:content` module. A build's mode decides which issues fail it, whereas the dev server only reports them.
 */
export function contentPlugin(): Plugin {
  let root = process.cwd();
  let base = '/';
  let mode = 'production';
  // Only set on the dev server. A build uses `cachedContent` instead.
  let liveContent: LiveContent | undefined;
  let cachedContent: ContentForBuild | undefined;
  const getBuildContent = () => (cachedContent ??= loadContentForBuild(root, mode));
  const getCurrentCourse = async (): Promise<CompiledCourse> => liveContent?.current() ?? getBuildContent();
  return {
    name: 'quorum-content',

    // Only a build omits the lab, because on the dev server an author may add the course's first puzzle at any moment.
    config(config, { command, mode: chosenMode }) {
      mode = chosenMode;
      root = resolve(config.root ?? root);
      const isWithoutLab = command === 'build' && !getBuildContent().usesLab;
      return { define: { 'import.meta.env.WITHOUT_LAB': JSON.stringify(isWithoutLab) } };
    },

    configResolved(config) {
      base = config.base;
    },

    buildStart() {
      if (liveContent || this.environment.name !== 'client') return;
      const { report } = getBuildContent();
      if (report !== null) this.environment.logger.warn(report);
    },

    resolveId: (id) => (id === VIRTUAL_MODULE_ID ? RESOLVED_MODULE_ID : undefined),

    async load(id) {
      if (id !== RESOLVED_MODULE_ID) return undefined;
      return `export const contentFiles = ${JSON.stringify(getFileHashes(await getCurrentCourse()))};${liveContent ? hotUpdateListenerCode : ''}`;
    },

    /** The page names its course, because `public/boot.js` needs that to find the course's settings. */
    transformIndexHtml: async (html) =>
      html.replace('<html', `<html data-course="${getCourseId(await getCurrentCourse())}"`),

    transform: {
      order: 'pre',
      filter: { id: TOKENS_STYLESHEET },
      handler: async (code) => code + (await getCurrentCourse()).styles,
    },

    /** Only the client build emits the files. The renderer and the service worker just need their names. */
    generateBundle() {
      if (this.environment.name !== 'client') return;
      for (const file of getBuildContent().files) {
        this.emitFile({ type: 'asset', fileName: file.url, source: file.json });
      }
    },

    configureServer(server) {
      const folder = findCourseFolder(root);
      liveContent = startLiveContent(root, createLiveContentListeners(server));
      server.watcher.add(folder);
      server.watcher.on('all', (_, path) => {
        if (path.startsWith(folder + sep) && path.endsWith('.json')) liveContent?.refresh();
      });
      server.middlewares.use((request, response, next) => {
        const path = (request.url ?? '').split('?')[0] ?? '';
        if (!path.startsWith(`${base}content/`)) return next();
        getCurrentCourse().then(({ files }) => {
          const file = files.find((candidate) => path === base + candidate.url);
          if (file === undefined) return next();
          response.setHeader('Content-Type', 'application/json');
          // The path includes the hash, so after a save, a page only refetches the files that changed.
          response.setHeader('Cache-Control', 'max-age=31536000, immutable');
          return response.end(file.json);
        }, next);
      });
    },

    closeBundle: () => liveContent?.close(),
  };
}

/** Returns an empty string on the dev server until the course can be compiled. */
function getCourseId({ files }: CompiledCourse): string {
  const trackFile = files.find(({ name }) => name === 'track');
  return trackFile ? (JSON.parse(trackFile.json) as TrackIndex).id : '';
}

const getFileHashes = ({ files }: CompiledCourse): Record<string, string> =>
  Object.fromEntries(files.map((file) => [file.name, file.hash]));

const createLiveContentListeners = ({ config: { logger }, environments }: ViteDevServer): LiveContentListeners => ({
  onCompiled(course, previousCourse) {
    // This is the first compilation, so no page has loaded an older version.
    if (previousCourse === undefined) return;
    const hasNewStyles = course.styles !== previousCourse.styles;
    for (const { moduleGraph } of Object.values(environments)) {
      for (const [id, module] of moduleGraph.idToModuleMap) {
        if (id === RESOLVED_MODULE_ID || (hasNewStyles && TOKENS_STYLESHEET.test(id))) {
          moduleGraph.invalidateModule(module);
        }
      }
    }
    // A hot update only swaps the content files. New colours, or a page that had no course yet, need a full reload.
    if (hasNewStyles || previousCourse.files.length === 0) environments.client.hot.send({ type: 'full-reload' });
    else environments.client.hot.send(CONTENT_CHANGED, getFileHashes(course));
  },
  onVerdict({ report, isCompiled }) {
    if (report === null) return logger.info('The content follows every rule.', { timestamp: true });
    logger.warn(report, { timestamp: true });
    // Open pages still show the previous version of the course, so cover them with Vite's error overlay.
    if (!isCompiled) environments.client.hot.send({ type: 'error', err: { message: report, stack: '' } });
  },
});
