import type { Plugin } from 'vite';

/** Appended to a CSS module's path, so that Vite no longer treats it as a stylesheet. */
const CLASS_NAMES_SUFFIX = '.class-names.js';

/**
 * The renderer, which prerenders the pages in Node, only needs each CSS module's class names. The client build has just
 * computed them, so this plugin reuses them instead of compiling every stylesheet a second time.
 */
export function rendererStylesPlugin(): Plugin {
  const classNamesByFile = new Map<string, Readonly<Record<string, string>>>();
  return {
    name: 'quorum:renderer-styles',
    apply: 'build',
    enforce: 'pre',
    applyToEnvironment: ({ name }) => name === 'renderer',

    config: () => ({ css: { modules: { getJSON: (file, names) => void classNamesByFile.set(file, names) } } }),

    resolveId: {
      filter: { id: /\.module\.css$/ },
      async handler(source, importer) {
        const resolution = await this.resolve(source, importer);
        return resolution && classNamesByFile.has(resolution.id) ? resolution.id + CLASS_NAMES_SUFFIX : resolution;
      },
    },

    load: {
      filter: { id: /\.class-names\.js$/ },
      handler: (id) =>
        `export default ${JSON.stringify(classNamesByFile.get(id.slice(0, -CLASS_NAMES_SUFFIX.length)))};`,
    },
  };
}
