/**
 * A Vite config that builds the app with the next projection version, like a release that derives different rows from
 * the log. This build's database counts as newer, so tests can use it to try an upgrade.
 */
import { mergeConfig, type ConfigEnv, type Plugin } from 'vite';
import appConfig from '../../vite.config.ts';

const newerProjectionPlugin: Plugin = {
  name: 'newer-projection',
  enforce: 'pre',
  transform(code, id) {
    if (!id.includes('/src/study/progress/projections/projection-version.ts')) return undefined;
    const bumpedCode = code.replace(
      /projectionVersion = (\d+)/,
      (_match, version) => `projectionVersion = ${Number(version) + 1}`,
    );
    if (bumpedCode === code) throw new Error('projection-version.ts names no version');
    return bumpedCode;
  },
};

// Workers are bundled separately, and one of them runs the upgrade.
const newerConfig = { plugins: [newerProjectionPlugin], worker: { plugins: () => [newerProjectionPlugin] } };

// oxlint-disable-next-line no-default-export -- Vite asks for one
export default (environment: ConfigEnv) => mergeConfig(appConfig(environment), newerConfig);
