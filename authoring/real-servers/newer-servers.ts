/**
 * Provides the servers for which conda-forge has a newer version than Debian. New runs use them, while older runs stay
 * on Debian's versions, so that their records can still be compared. etcd isn't included, because conda-forge's version
 * is older than Debian's.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Recorder, RunScripts } from './recorder.ts';

/** For each package, a program whose presence shows that the package is installed. */
const programByPackage = { 'redis-server': 'redis-server', postgresql: 'postgres' } as const;
type CondaPackage = keyof typeof programByPackage;

/** Thrown by a run whose servers aren't installed. The run is then skipped. */
export class MissingServerError extends Error {}

/** Wraps runs so that they find the package's programs first on the PATH, and in `recorder.programFolder`. */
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
        recorder.programFolder = `${getInstallFolder(name)}/bin`;
        await play(recorder);
      },
    ]),
  );
}

/** Does nothing if micromamba isn't installed. To upgrade a package, delete its folder in `.cache/field`. */
export function installNewerServers(): void {
  for (const name of Object.keys(programByPackage) as CondaPackage[]) {
    if (isInstalled(name)) continue;
    const args = ['create', '-y', '-q', '-p', getInstallFolder(name), '--override-channels', '-c', 'conda-forge', name];
    spawnSync('micromamba', args, { stdio: 'inherit' });
  }
}

const getInstallFolder = (name: CondaPackage): string => resolve('.cache/field', name);
const isInstalled = (name: CondaPackage): boolean =>
  existsSync(`${getInstallFolder(name)}/bin/${programByPackage[name]}`);
