/** Builds the app for tests: into `dist` if that build is missing or stale, and into other folders on request. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { computeBuildId } from '#build/content/build-id.ts';

export const repositoryRoot = resolve(import.meta.dirname, '../..');
/** The default build, which is served from the root of a host. */
export const distFolder = join(repositoryRoot, 'dist');

export interface BuildOptions {
  readonly outDir: string;
  readonly base?: string;
  /** The build ID. It defaults to a hash of the sources. */
  readonly id?: string;
  /** Builds the app with a database version that's one higher than the real one. */
  readonly hasNewerDatabase?: boolean;
  /** The folder of a course to build instead of the default one. */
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
  const viteScript = join(repositoryRoot, 'node_modules/vite/bin/vite.js');
  const configArgs = hasNewerDatabase
    ? ['--config', join(repositoryRoot, 'tests/support/newer-database.config.ts')]
    : [];
  // Tests build several sites at once, into separate folders.
  const buildArgs = ['--outDir', outDir, '--emptyOutDir', '--bypass-lock', '--logLevel', 'warn', ...configArgs];
  const { status } = spawnSync(process.execPath, [viteScript, 'build', ...buildArgs], {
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

/** Builds into `dist`, unless it already has a build of the current sources. */
export function ensureDist(): void {
  const id = computeBuildId(repositoryRoot);
  const versionFile = join(distFolder, 'version.json');
  const expectedVersion = JSON.stringify({ id, base: '/', mode: 'production' });
  const isFresh =
    existsSync(join(distFolder, 'sw.js')) &&
    existsSync(versionFile) &&
    readFileSync(versionFile, 'utf8') === expectedVersion;
  if (!isFresh) buildSite({ outDir: distFolder, id });
}

/** Vitest calls this once before the tests that read `dist`. */
export const setup = ensureDist;
