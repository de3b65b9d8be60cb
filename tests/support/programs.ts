// Finds programs on this machine, and installs missing ones as Debian packages.
import { spawnSync } from 'node:child_process';
import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';

export function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** The path of the first program that has one of these names on PATH, or that is at one of these paths. */
export function findProgram(names: readonly string[], places: readonly string[] = []): string | undefined {
  const folders = (process.env.PATH ?? '').split(delimiter);
  const ending = process.platform === 'win32' ? '.exe' : '';
  return [...folders.flatMap((folder) => names.map((name) => join(folder, name + ending))), ...places].find(
    isExecutable,
  );
}

/**
 * Installs packages with apt-get, and returns whether that worked. Root needs no sudo for this. For anybody else, only
 * setting CI counts as asking for it.
 */
export function installPackages(names: readonly string[]): boolean {
  if (findProgram(['apt-get']) === undefined) return false;
  const isRoot = process.getuid?.() === 0;
  if (!isRoot && !process.env.CI) return false;
  const [command, prefix] = isRoot ? ['apt-get', []] : ['sudo', ['-n', 'apt-get']];
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  const runAptGet = (...args: string[]) =>
    spawnSync(command, [...prefix, ...args], { stdio: ['ignore', 2, 2], env }).status === 0;
  const install = () => runAptGet('install', '-y', '--no-install-recommends', ...names);
  console.error(`Installing ${names.join(', ')}.`);
  // On a new machine, apt-get does not know any packages until it has fetched its lists.
  return install() || (runAptGet('update') && install());
}
