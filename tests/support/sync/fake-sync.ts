/** The real service for sync, with its worker's program on this thread and its storage in memory. */
import 'fake-indexeddb/auto';
import { failed, ok } from '#base/result.ts';
import type { Services } from '#device/services/services.ts';
import {
  createSync,
  type SyncScheduler,
  type SyncTaskRunner,
  type SyncServiceDependencies,
} from '#device/services/sync/create-sync.ts';
import type { LazySync } from '#device/services/lazy-sync.ts';
import { openKnownFiles } from '#device/sync/known-files.ts';
import { getRemoteUrl, type RemoteAccess } from '#device/sync/pairing.ts';
import type { Remote } from '#device/sync/remote.ts';
import { importSyncKey } from '#device/sync/sealing.ts';
import { sync } from '#device/sync/sync.ts';
import { testConnection } from '#device/sync/test-connection.ts';
import { newToken } from '#device/storage/new-token.ts';

export interface FakeSync extends LazySync {
  readonly service: SyncScheduler;
  readonly savedValues: Map<string, string>;
  /** The timers that are waiting, with their delays. */
  readonly timers: Map<() => void, number>;
}

export function fakeSync(
  services: Pick<SyncServiceDependencies, 'progress' | 'clock' | 'device'> & Pick<Services, 'images'>,
  remoteAt: (access: RemoteAccess) => Remote,
): FakeSync {
  const { progress } = services;
  const kept = new Map<string, string>();
  const timers = new Map<() => void, number>();
  const knownFiles = openKnownFiles(newToken());
  const knownBundles = openKnownFiles(newToken());
  let turn: Promise<unknown> = Promise.resolve();
  const service = createSync({
    ...services,
    build: 'this version',
    knownFiles,
    sharedStorage: {
      read: (name) => kept.get(name) ?? null,
      write: (name, text) => {
        if (text === null) kept.delete(name);
        else kept.set(name, text);
        return true;
      },
    },
    finishWriting: async () => {},
    withSyncLock: (work) => (turn = turn.then(work)) as ReturnType<typeof work>,
    setTimer: (run, ms) => {
      timers.set(run, ms);
      return () => timers.delete(run);
    },
    runTask: async ({ pairing: { access, key }, task }, onProgress, stop) => {
      const parts: Parameters<typeof sync>[0] = {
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
        remote: remoteAt(access),
        address: getRemoteUrl(access),
        key: await importSyncKey(key),
        network: { wait: async () => {}, random: () => 0 },
        onProgress,
      };
      const stopped = new Promise<Awaited<ReturnType<SyncTaskRunner>>>((resolve) =>
        stop.addEventListener('abort', () => resolve(failed({ kind: 'no-worker' }))),
      );
      return Promise.race([stopped, task === 'test' ? testConnection(parts) : sync(parts, task)]);
    },
  });
  return { service, savedValues: kept, timers, isOn: () => kept.has('syncCode'), open: async () => service };
}
