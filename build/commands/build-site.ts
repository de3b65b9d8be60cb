import { spawnSync } from 'node:child_process';
import { packagedSite, PLACEHOLDER_BASE } from '../hosting/packaged-site.mjs';
import { ensureServedSite } from './served-site.ts';
import { getPackageProgram, root, toSpawnArguments } from './set-up.ts';

/** Builds the site that `npm start` serves, unless it's up to date, and returns its folder. */
export function buildServedSite(base: string): string {
  const { folder, warnings } = ensureServedSite({ root, base, env: process.env }, (outDir) => {
    console.log('Building the site…');
    return buildSite('start', base, outDir);
  });
  process.stderr.write(warnings);
  return folder;
}

export function buildPackagedSite(): string {
  process.stderr.write(buildSite('production', PLACEHOLDER_BASE, packagedSite));
  return packagedSite;
}

/** Returns the build's warnings. If the build fails, this prints the reason and ends the process. */
function buildSite(mode: 'start' | 'production', base: string, folder: string): string {
  // Vite refuses to run two builds at once, but each course and base path has its own folder.
  const args = ['build', '--mode', mode, '--logLevel', 'warn', '--outDir', folder, '--bypass-lock'];
  const env = { ...process.env, BASE_PATH: base };
  const { status, stderr, error } = spawnSync(
    ...toSpawnArguments(getPackageProgram('vite'), args, { env, stdio: ['inherit', 'inherit', 'pipe'] }),
  );
  if (status === 0) return String(stderr);
  console.error(error ? `Couldn't run Vite: ${error.message}` : String(stderr));
  process.exit(status ?? 1);
}
