/** Writes `licences.txt`. Vite's own `build.license` misses the workers and fallbacks, because they're separate builds. */
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Plugin } from 'vite';
import { buildLicenceNotices } from './notices.ts';

interface LicencePlugins {
  /** Records the modules that were bundled. Add it to every build whose output is shipped. */
  readonly collect: Plugin;
  readonly write: Plugin;
}

export function licencePlugins(root: string): LicencePlugins {
  const bundledIds = new Set<string>();
  return {
    collect: {
      name: 'quorum:collect-licences',
      apply: 'build',
      applyToEnvironment: ({ config }) => config.consumer === 'client',
      generateBundle(_, bundle) {
        for (const output of Object.values(bundle)) {
          for (const id of output.type === 'chunk' ? output.moduleIds : output.originalFileNames) bundledIds.add(id);
        }
      },
    },
    write: {
      name: 'quorum:write-licences',
      apply: 'build',
      buildApp: {
        order: 'post',
        async handler({ config }) {
          // The byte order mark tells a browser the encoding if the host doesn't.
          writeFileSync(
            resolve(root, config.build.outDir, 'licences.txt'),
            `\uFEFF${buildLicenceNotices(root, [...bundledIds])}`,
          );
        },
      },
    },
  };
}
