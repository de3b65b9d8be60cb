// Decides whether `npm start` can serve its previous build. A stamp beside each site records what it was built from.
import { hash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { hashFiles, sourcePaths } from './file-hash.ts';

interface BuildOptions {
  readonly root: string;
  readonly base: string;
  readonly env: NodeJS.ProcessEnv;
}

interface Stamp {
  readonly inputs: string;
  readonly site: string;
  readonly warnings: string;
}

/**
 * Returns the folder of an up-to-date site, and the warnings of the build that made it. The server keeps reading from
 * that folder, so each course and base path gets its own, and no other command writes there.
 * `build` returns its warnings, and doesn't return if it fails.
 */
export function ensureServedSite(
  options: BuildOptions,
  build: (folder: string) => string,
): { folder: string; warnings: string } {
  const { root, base, env } = options;
  const name = hash('sha256', `${base} ${env.COURSE ?? ''}`).slice(0, 12);
  const folder = join(root, '.cache', 'served', name);
  const stampFile = `${folder}.json`;

  // The inputs are hashed before the build, so a file that's saved during it causes another build next time.
  const inputs = hashInputs(options);
  const stamp = readStamp(stampFile);
  if (stamp?.inputs === inputs && existsSync(folder) && stamp.site === hashFiles(folder, ['.'])) {
    return { folder, warnings: stamp.warnings };
  }

  const warnings = build(folder);
  writeFileSync(stampFile, JSON.stringify({ inputs, site: hashFiles(folder, ['.']), warnings }));
  return { folder, warnings };
}

/** Covers every folder that `COURSE` could mean, so that it doesn't have to repeat how the build chooses between them. */
function hashInputs({ root, env }: BuildOptions): string {
  const courseFolders = [join(root, 'content')];
  if (env.COURSE) courseFolders.push(resolve(root, env.COURSE), resolve(root, 'content', env.COURSE));
  const courses = courseFolders
    .filter((folder) => existsSync(folder))
    .map((folder) => hashFiles(folder, ['.'], isOutsideCourse));
  const sources = hashFiles(root, [...sourcePaths, 'package.json', 'tsconfig.json']);
  return JSON.stringify([sources, courses, env.BUILD_ID, env.NODE_ENV, process.version]);
}

const isOutsideCourse = (name: string): boolean => name.startsWith('.') || name === 'node_modules';

/** A missing or damaged stamp only costs a build. */
function readStamp(file: string): Stamp | undefined {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return undefined;
  }
}
