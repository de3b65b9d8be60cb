import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DesignText } from '#content/simulations/design.ts';
import { installNewerServers } from '../field/newer-servers.ts';
import { findMissingPackages } from '../field/systems.ts';

/**
 * Records runs on real servers again, and says where the facts differ from those that are kept. Name runs to record only
 * those, and add `--write` to keep the result. Then it tries the printed command lists, or with `--lists` only these.
 * Last, or alone with `--blocks`, it runs the code blocks of the sections.
 */
export function main(root: string): number {
  const notices = describeRemovedRuns(root, process.argv.slice(3));
  for (const notice of notices) console.error(notice);
  if (notices.length > 0) return 1;
  const missing = findMissingPackages(process.argv.includes('--zsh'));
  if (missing.length > 0) {
    console.error(
      `Some servers or tools are missing. To install them, run:\n\n  apt-get install -y ${missing.join(' ')}\n`,
    );
    return 1;
  }
  installNewerServers();
  // In namespaces of their own, the servers can use fixed ports, disturb nobody, and end with this command. etcd reserves
  // more space than /dev/shm usually has.
  const user = process.getuid?.() === 0 ? [] : ['--user', '--map-current-user', '--keep-caps'];
  const namespaces = ['--net', '--pid', '--fork', '--kill-child', '--mount-proc'];
  const prepare = 'mount -t tmpfs tmpfs /dev/shm && ip link set lo up && exec "$@"';
  const record = [process.execPath, 'build/run.mjs', 'authoring/field/record-runs.ts', ...process.argv.slice(3)];
  const { status } = spawnSync('unshare', [...user, ...namespaces, 'bash', '-c', prepare, 'bash', ...record], {
    cwd: root,
    stdio: 'inherit',
  });
  return status ?? 1;
}

/** Says what has become of each of these ids that names a removed record. Released pages printed their commands. */
export function describeRemovedRuns(root: string, ids: readonly string[]): readonly string[] {
  const folder = join(root, 'content/distributed-systems/designs');
  return readdirSync(folder).flatMap((file) => {
    const { id: model, removedRecords = [] } = JSON.parse(readFileSync(join(folder, file), 'utf8')) as DesignText;
    return removedRecords
      .filter((id) => ids.includes(id))
      .map(
        (id) =>
          `The run ${id} was removed, because it followed a procedure that the course no longer prints. ` +
          `The comparisons at /design/${model}/ link to the maker’s own instructions.`,
      );
  });
}
