/** Connects sync to the browser: its worker, the lock between tabs, and the moments at which it runs by itself. */
import { failed } from '#base/result.ts';
import { writeWebStorage, readWebStorage } from '#device/services/device/web-storage.ts';
import { clearRememberedDays } from '#device/services/device/remembered-days.ts';
import { storageName } from '#device/services/device/storage-names.ts';
import { whenIdle } from '#device/services/device/when-idle.ts';
import { browserDependencies } from '#device/storage/browser-dependencies.ts';
import { openKnownFiles } from '#device/sync/known-files.ts';
import type { SyncReply, SyncRequest, SyncResult } from '#device/workers/sync-worker.ts';
import { askWorker, type TypedWorker } from '../ask-worker.ts';
import { createSync, type SyncTaskRunner, type SyncServiceDependencies } from './create-sync.ts';
import type { SyncService } from './sync-service.ts';
import { syncNeedsAttention } from './sync-status.ts';

/** A window gets the focus whenever the learner comes from another one, which need not cost a request each time. */
const FOCUS_GAP_MS = 60_000;

export function openSync(
  services: Pick<SyncServiceDependencies, 'progress' | 'clock' | 'device' | 'finishWriting'>,
): SyncService {
  const sync = createSync({
    ...services,
    build: import.meta.env.BUILD_ID,
    sharedStorage: {
      read: (name) => readWebStorage('localStorage', name),
      write: (name, text) => writeWebStorage('localStorage', name, text),
    },
    runTask,
    withSyncLock: (work) => navigator.locks.request(storageName('syncDatabase'), work),
    knownFiles: openKnownFiles(storageName('syncDatabase')),
    setTimer: browserDependencies.setTimer,
  });
  let wasNeeded = syncNeedsAttention(sync.state.value);
  sync.state.subscribe((state) => {
    // A long merge is announced only at its end, which a page that is closed before never hears of. And Today has a
    // notice for as long as sync needs the learner.
    if (state.progress?.step === 'merge' || syncNeedsAttention(state) !== wasNeeded) clearRememberedDays();
    wasNeeded = syncNeedsAttention(state);
  });
  let returnedAt = 0;
  const onReturn = (): void => {
    returnedAt = performance.now();
    void sync.syncAutomatically();
  };
  // A code that was entered in the meantime has started its own sync.
  if (sync.state.value.pairing !== null) whenIdle(onReturn);
  addEventListener('storage', sync.reread);
  // A page that the browser puts to sleep must not keep the lock from the other tabs.
  addEventListener('pagehide', sync.interrupt);
  document.addEventListener('freeze', sync.interrupt);
  addEventListener('online', onReturn);
  addEventListener('focus', () => performance.now() - returnedAt > FOCUS_GAP_MS && onReturn());
  // A page is also hidden when the learner navigates away. A transaction that began then could be suspended with the page
  // and block the next one, so we wait for a timer, which only fires in a page that is still running.
  const onLeave = (): void => void setTimeout(() => void sync.syncChanges());
  document.addEventListener('visibilitychange', () => (document.hidden ? onLeave() : onReturn()));
  return sync;
}

const startWorker = (): TypedWorker<SyncRequest, SyncReply> =>
  new Worker(new URL('../../workers/sync-worker.ts', import.meta.url), { type: 'module' });

const runTask: SyncTaskRunner = async (request, onProgress, stop) => {
  const names = {
    database: storageName('database'),
    imageDatabase: storageName('imageDatabase'),
    syncDatabase: storageName('syncDatabase'),
    bundleDatabase: storageName('bundleDatabase'),
    channel: storageName('channel'),
  };
  const start = navigator.onLine && !stop.aborted ? startWorker : null;
  const result = await askWorker<SyncRequest, SyncReply, SyncResult | null>(start, (worker, resolve) => {
    stop.addEventListener('abort', () => resolve(null));
    worker.addEventListener('message', ({ data }) =>
      data.kind === 'done' ? resolve(data.result) : onProgress(data.progress),
    );
    worker.postMessage({ ...request, names });
  });
  return result ?? failed({ kind: navigator.onLine ? 'no-worker' : 'offline' });
};
