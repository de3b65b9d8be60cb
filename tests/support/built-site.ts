/** Builds the app for tests: into `dist` if that build is missing or out of date, and into other folders on request. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { computeBuildId } from '#build/build-id.ts';

export const repositoryRoot = resolve(import.meta.dirname, '../..');
/** The normal build, for the root of a host. */
export const distFolder = join(repositoryRoot, 'dist');

export interface BuildOptions {
  readonly outDir: string;
  readonly base?: string;
  /** Identifies the version. By default it is the hash of the sources. */
  readonly id?: string;
  /** Makes the build believe that its database is one version newer. */
  readonly hasNewerDatabase?: boolean;
  /** The folder of another course. */
  readonly course?: string;
}

/** Builds the app into `outDir` in a separate process. */
export function buildSite({
  outDir,
  base = '/',
  id = computeBuildId(repositoryRoot),
  hasNewerDatabase = false,
  course,
}: BuildOptions): void {
  const vite = join(repositoryRoot, 'node_modules/vite/bin/vite.js');
  const config = hasNewerDatabase ? ['--config', join(repositoryRoot, 'tests/support/newer-database.config.ts')] : [];
  const options = ['--outDir', outDir, '--emptyOutDir', '--logLevel', 'warn', ...config];
  const { status } = spawnSync(process.execPath, [vite, 'build', ...options], {
    cwd: repositoryRoot,
    stdio: ['ignore', 2, 2],
    env: {
      ...process.env,
      NODE_ENV: 'production',
      BASE_PATH: base,
      BUILD_ID: id,
      SKIP_BROWSER_CHECK: outDir === distFolder ? '' : '1',
      ...(course && { COURSE: course }),
    },
  });
  if (status !== 0) throw new Error(`The build into ${outDir} failed.`);
}

/** Builds into `dist`, unless the build there was made from the current sources. */
export function ensureDist(): void {
  const id = computeBuildId(repositoryRoot);
  const version = join(distFolder, 'version.json');
  const wanted = JSON.stringify({ id, base: '/', mode: 'production' });
  const isFresh =
    existsSync(join(distFolder, 'sw.js')) && existsSync(version) && readFileSync(version, 'utf8') === wanted;
  if (!isFresh) buildSite({ outDir: distFolder, id });
}

/** Vitest calls this once before the tests that read `dist`. */
export const setup = ensureDist;
