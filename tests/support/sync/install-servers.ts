/** Installs the real servers that sync is tested against, from conda-forge into a cache folder. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync, existsSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { findProgram } from '../programs.mjs';

const versions = { garage: '2.2.0', gitea: '1.25.5', seaweedfs: '4.18' } as const;
export type ServerName = keyof typeof versions;

const folderOf = (name: ServerName): string =>
  join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'quorum', `${name}-${versions[name]}`);
/** Written last, so that an installation that was cut off does not count. */
const markOf = (name: ServerName): string => join(folderOf(name), 'installed');

/** Why the tests of a server are skipped, or `null` if they run. In CI they always run, and fail without the server. */
export function getServerSkipReason(name: ServerName): string | null {
  if (process.env['CI'] || existsSync(markOf(name)) || findProgram(['micromamba']) !== undefined) return null;
  return `Sync was not tested against ${name}, because the tests install it with micromamba, which is not on the PATH. You can get micromamba from https://mamba.readthedocs.io.`;
}

/** Returns the folder of the server's programs. Only one process at a time may call this for a missing server. */
export function installServer(name: ServerName): string {
  const folder = folderOf(name);
  if (existsSync(markOf(name))) return join(folder, 'bin');
  const micromamba = findProgram(['micromamba']);
  if (micromamba === undefined) throw new Error(`${name} cannot be installed, because micromamba is not on the PATH.`);
  console.error(`Installing ${name} ${versions[name]} into ${folder}.`);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(join(folder, '..'), { recursive: true });
  const words = ['create', '-y', '-q', '-p', folder, '--override-channels', '-c', 'conda-forge'];
  const { status } = spawnSync(micromamba, [...words, `${name}=${versions[name]}`], { stdio: ['ignore', 2, 2] });
  if (status !== 0) throw new Error(`micromamba could not install ${name} ${versions[name]}.`);
  writeFileSync(markOf(name), '');
  return join(folder, 'bin');
}
