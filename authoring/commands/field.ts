import { spawnSync } from 'node:child_process';
import { parseFieldArguments } from '../real-servers/field-arguments.ts';
import { installNewerServers } from '../real-servers/newer-servers.ts';
import { findMissingPackages } from '../real-servers/systems.ts';

/**
 * Implements `npm run field`, which tests the course against real servers in three stages:
 *
 * 1. Re-records runs, and reports facts that differ from the saved records.
 * 2. Tests the command lists that the course prints. `--lists` runs only this stage, and `--zsh` uses zsh.
 * 3. Runs the sections' code blocks. `--blocks` runs only this stage.
 *
 * Pass IDs to test only those runs and lists, which skips stage 3. With `--blocks`, the IDs select blocks instead.
 * `--write` saves the results. This file only prepares the environment, and `real-servers/record-runs.ts` runs the
 * stages.
 */
function main(root: string): number {
  const missingPackages = findMissingPackages(parseFieldArguments().values.zsh);
  if (missingPackages.length > 0) {
    console.error(
      `Some servers or tools are missing. To install them, run:\n\n  apt-get install -y ${missingPackages.join(' ')}\n`,
    );
    return 1;
  }
  installNewerServers();
  // In their own namespaces, the servers can use fixed ports, can't disturb other processes, and exit with this
  // command. /dev/shm gets a fresh tmpfs, because etcd reserves more space than it usually has.
  const userFlags = process.getuid?.() === 0 ? [] : ['--user', '--map-current-user', '--keep-caps'];
  const namespaceFlags = ['--net', '--pid', '--fork', '--kill-child', '--mount-proc'];
  const setupScript = 'mount -t tmpfs tmpfs /dev/shm && ip link set lo up && exec "$@"';
  const recordCommand = [process.execPath, 'authoring/real-servers/record-runs.ts', ...process.argv.slice(2)];
  const { status } = spawnSync(
    'unshare',
    [...userFlags, ...namespaceFlags, 'bash', '-c', setupScript, 'bash', ...recordCommand],
    {
      cwd: root,
      stdio: 'inherit',
    },
  );
  return status ?? 1;
}

process.exitCode = main(process.cwd());
