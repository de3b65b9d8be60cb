/**
 * Builds the same app with the next projection version, as after a release that computes other rows from the log. Its
 * database counts as newer, so tests can try an upgrade.
 */
import { mergeConfig, type ConfigEnv, type Plugin } from 'vite';
import appConfig from '../../vite.config.ts';

const newerProjection: Plugin = {
  name: 'newer-projection',
  enforce: 'pre',
  transform(code, id) {
    if (!id.endsWith('/src/study/progress/projections/projection-version.ts')) return undefined;
    const raised = code.replace(
      /projectionVersion = (\d+)/,
      (_found, version) => `projectionVersion = ${Number(version) + 1}`,
    );
    if (raised === code) throw new Error('projection-version.ts names no version');
    return raised;
  },
};

// oxlint-disable-next-line no-default-export -- Vite asks for one
export default (environment: ConfigEnv) => mergeConfig(appConfig(environment), { plugins: [newerProjection] });
