/**
 * Runs one sync off the main thread. The pages' content security policy doesn't apply to a worker that's loaded from a
 * file, so this is the only part of the app that can reach the learner's remote storage.
 */
import type { Result } from '#base/result.ts';
import type { CourseIdentity } from '#study/progress/log/course-identity.ts';
import { browserDependencies } from '#device/storage/browser-dependencies.ts';
import { openImageStore } from '#device/storage/images/image-store.ts';
import { type Reporter, serveTasks } from '#device/workers/serve-tasks.ts';
import type { SyncNetwork } from './http.ts';
import { openKnownFiles } from './known-files.ts';
import { openRemote } from './open-remote.ts';
import { getRemoteUrl, type Pairing } from './pairing.ts';
import { importSyncKey } from './sealing.ts';
import type { SyncError, SyncProgress, SyncReport } from './sync-types.ts';
import { sync, type SyncOptions } from './sync.ts';
import { openSyncedLog } from './synced-log.ts';
import { testConnection, type ConnectionTestResult } from './test-connection.ts';

export interface SyncRequest {
  readonly course: CourseIdentity;
  readonly pairing: Pairing;
  /** `test` checks the connection without transferring any events. */
  readonly task: SyncOptions | 'test';
  /** The names of the databases and of the broadcast channel between tabs. */
  readonly names: Readonly<
    Record<'database' | 'imageDatabase' | 'syncDatabase' | 'bundleDatabase' | 'channel', string>
  >;
}

export type SyncResult = Result<SyncReport | ConnectionTestResult, SyncError>;

const network: SyncNetwork = {
  fetch: (url, init) => fetch(url, init),
  isOnline: () => navigator.onLine,
  nowMs: () => Date.now(),
  wait: (ms) => new Promise((resolve) => void setTimeout(resolve, ms)),
  random: () => Math.random(),
};

async function runSyncTask(
  { course, pairing, task, names }: SyncRequest,
  page: Reporter<SyncProgress>,
): Promise<SyncResult> {
  const channel = new BroadcastChannel(names.channel);
  const log = openSyncedLog({ ...browserDependencies, name: names.database, channel });
  const dependencies = {
    course,
    log,
    knownFiles: openKnownFiles(names.syncDatabase),
    images: openImageStore(names.imageDatabase),
    knownBundles: openKnownFiles(names.bundleDatabase),
    remote: openRemote(pairing.access, network),
    address: getRemoteUrl(pairing.access),
    key: await importSyncKey(pairing.key),
    network,
    onProgress: page.report,
  };
  const result = await (task === 'test' ? testConnection(dependencies) : sync(dependencies, task));
  log.close();
  return result;
}

const tasks = { runSyncTask };
export type SyncTasks = typeof tasks;
serveTasks(tasks);
