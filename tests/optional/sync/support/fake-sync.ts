/** The real sync service, but with the worker's code running on this thread and its storage in memory. */
import 'fake-indexeddb/auto';
import { failed, ok } from '#base/result.ts';
import type { Services } from '#device/services/services.ts';
import {
  createSync,
  type SyncScheduler,
  type SyncTaskRunner,
  type SyncServiceDependencies,
} from '#optional/sync/services/create-sync.ts';
import type { LazySync } from '#device/services/lazy-sync.ts';
import { openKnownFiles } from '#optional/sync/worker/known-files.ts';
import { getRemoteUrl, type RemoteAccess } from '#optional/sync/worker/pairing.ts';
import type { Remote } from '#optional/sync/worker/remote.ts';
import { importSyncKey } from '#optional/sync/worker/sealing.ts';
import { sync } from '#optional/sync/worker/sync.ts';
import { testConnection } from '#optional/sync/worker/test-connection.ts';
import { newToken } from '#device/storage/new-token.ts';
import { testCourse } from './syncing-device.ts';

export interface FakeSync extends LazySync {
  readonly service: SyncScheduler;
  /** The contents of the storage that tabs share, such as the sync code. */
  readonly savedValues: Map<string, string>;
  /** Maps the callback of each pending timer to its delay in ms. */
  readonly timers: Map<() => void, number>;
}

export function fakeSync(
  services: Pick<SyncServiceDependencies, 'progress' | 'clock' | 'device'> & Pick<Services, 'images'>,
  getRemote: (access: RemoteAccess) => Remote,
): FakeSync {
  const { progress } = services;
  const savedValues = new Map<string, string>();
  const timers = new Map<() => void, number>();
  const knownFiles = openKnownFiles(newToken());
  const knownBundles = openKnownFiles(newToken());
  let lockQueue: Promise<unknown> = Promise.resolve();
  const service = createSync({
    ...services,
    build: 'this version',
    knownFiles,
    sharedStorage: {
      read: (name) => savedValues.get(name) ?? null,
      write: (name, text) => {
        if (text === null) savedValues.delete(name);
        else savedValues.set(name, text);
        return true;
      },
    },
    flushPendingWrites: async () => {},
    withSyncLock: (work) => (lockQueue = lockQueue.then(work)) as ReturnType<typeof work>,
    setTimer: (callback, ms) => {
      timers.set(callback, ms);
      return () => timers.delete(callback);
    },
    runTask: async ({ pairing: { access, key }, task }, onProgress, abortSignal) => {
      const dependencies: Parameters<typeof sync>[0] = {
        course: testCourse,
        log: {
          ...progress,
          find: async (isWanted) => {
            const events = await progress.events();
            return events.ok ? ok(events.value.filter(isWanted)) : events;
          },
        },
        knownFiles,
        images: services.images,
        knownBundles,
        remote: getRemote(access),
        address: getRemoteUrl(access),
        key: await importSyncKey(key),
        network: { wait: async () => {}, random: () => 0 },
        onProgress,
      };
      const abortResult = new Promise<Awaited<ReturnType<SyncTaskRunner>>>((resolve) =>
        abortSignal.addEventListener('abort', () => resolve(failed({ kind: 'no-worker' }))),
      );
      return Promise.race([abortResult, task === 'test' ? testConnection(dependencies) : sync(dependencies, task)]);
    },
  });
  return { service, savedValues, timers, isOn: () => savedValues.has('syncCode'), open: async () => service };
}
