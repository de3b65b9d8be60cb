import type { Plugin } from 'vite';

/** Follows the path of a CSS module, so that Vite no longer takes it for a stylesheet. */
const SUFFIX = '.class-names.js';

/**
 * The renderer needs only the class names of each CSS module. The app's build has just worked them out, so this hands
 * them on instead of having every stylesheet compiled a second time.
 */
export function rendererStylesPlugin(): Plugin {
  const classNames = new Map<string, Readonly<Record<string, string>>>();
  return {
    name: 'quorum:renderer-styles',
    apply: 'build',
    enforce: 'pre',
    applyToEnvironment: ({ name }) => name === 'renderer',

    config: () => ({ css: { modules: { getJSON: (file, names) => void classNames.set(file, names) } } }),

    resolveId: {
      filter: { id: /\.module\.css$/ },
      async handler(source, importer) {
        const found = await this.resolve(source, importer);
        return found && classNames.has(found.id) ? found.id + SUFFIX : found;
      },
    },

    load: {
      filter: { id: /\.class-names\.js$/ },
      handler: (id) => `export default ${JSON.stringify(classNames.get(id.slice(0, -SUFFIX.length)))};`,
    },
  };
}
