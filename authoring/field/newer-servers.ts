/**
 * The servers of which conda-forge has a newer version than Debian. New runs use them, while older runs stay on Debian's
 * servers, so that their records can still be compared. The etcd of conda-forge is older than that of Debian.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Recorder, RunScripts } from './recorder.ts';

/** A program of each package, which shows that it is installed. */
const programs = { 'redis-server': 'redis-server', postgresql: 'postgres' } as const;
type CondaPackage = keyof typeof programs;

/** Thrown by a run whose servers are not installed, which is skipped then. */
export class MissingServerError extends Error {}

/** These runs find the package's programs first on the PATH, and in `recorder.programFolder`. */
export function withNewerServers(name: CondaPackage, runs: RunScripts): RunScripts {
  return Object.fromEntries(
    Object.entries(runs).map(([id, play]) => [
      id,
      async (recorder: Recorder): Promise<void> => {
        if (!isInstalled(name)) {
          throw new MissingServerError(
            `it needs ${name} from conda-forge, which is installed when micromamba is on the PATH (https://mamba.readthedocs.io)`,
          );
        }
        recorder.programFolder = `${folderOf(name)}/bin`;
        await play(recorder);
      },
    ]),
  );
}

/** Does nothing without micromamba. To get a still newer version, delete the folder. */
export function installNewerServers(): void {
  for (const name of Object.keys(programs) as CondaPackage[]) {
    if (isInstalled(name)) continue;
    const words = ['create', '-y', '-q', '-p', folderOf(name), '--override-channels', '-c', 'conda-forge', name];
    spawnSync('micromamba', words, { stdio: 'inherit' });
  }
}

const folderOf = (name: CondaPackage): string => resolve('.cache/field', name);
const isInstalled = (name: CondaPackage): boolean => existsSync(`${folderOf(name)}/bin/${programs[name]}`);
