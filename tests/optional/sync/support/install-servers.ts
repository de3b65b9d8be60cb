/** Installs the real servers that sync is tested against. They come from conda-forge and go into a cache folder. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync, existsSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { findProgram } from '#tests/support/programs.ts';

const versions = { garage: '2.2.0', gitea: '1.25.5', seaweedfs: '4.18' } as const;
export type ServerName = keyof typeof versions;

const getInstallFolder = (name: ServerName): string =>
  join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'quorum', `${name}-${versions[name]}`);
/** The marker file is written last, so that an interrupted installation doesn't count as installed. */
const getMarkerPath = (name: ServerName): string => join(getInstallFolder(name), 'installed');

/**
 * Returns the reason for skipping a server's tests, or `null` if they can run. In CI they always run, and fail without
 * the server.
 */
export function getServerSkipReason(name: ServerName): string | null {
  if (process.env['CI'] || existsSync(getMarkerPath(name)) || findProgram(['micromamba']) !== undefined) return null;
  return `Sync was not tested against ${name}, because the tests install it with micromamba, which is not on the PATH. You can get micromamba from https://mamba.readthedocs.io.`;
}

/**
 * Installs the server if necessary, and returns its `bin` folder. Concurrent processes mustn't call this while the
 * server is missing.
 */
export function installServer(name: ServerName): string {
  const folder = getInstallFolder(name);
  if (existsSync(getMarkerPath(name))) return join(folder, 'bin');
  const micromamba = findProgram(['micromamba']);
  if (micromamba === undefined) throw new Error(`${name} cannot be installed, because micromamba is not on the PATH.`);
  console.error(`Installing ${name} ${versions[name]} into ${folder}.`);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(join(folder, '..'), { recursive: true });
  const args = ['create', '-y', '-q', '-p', folder, '--override-channels', '-c', 'conda-forge'];
  const { status } = spawnSync(micromamba, [...args, `${name}=${versions[name]}`], { stdio: ['ignore', 2, 2] });
  if (status !== 0) throw new Error(`micromamba could not install ${name} ${versions[name]}.`);
  writeFileSync(getMarkerPath(name), '');
  return join(folder, 'bin');
}
