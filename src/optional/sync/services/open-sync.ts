/** Connects sync to the browser: the sync worker, the cross-tab lock, and the events that trigger an automatic sync. */
import { failed } from '#base/result.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { loadCourseIdentity } from '#device/services/content/load-course-identity.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { isPageStale } from '#device/services/browser/deletion-marker.ts';
import { writeWebStorage, readWebStorage } from '#device/services/browser/web-storage.ts';
import { clearRememberedDays } from '#device/services/browser/remembered-days.ts';
import { storageName } from '#device/services/browser/storage-names.ts';
import { whenIdle } from '#device/services/browser/when-idle.ts';
import { browserDependencies } from '#device/storage/browser-dependencies.ts';
import { openKnownFiles } from '#optional/sync/worker/known-files.ts';
import type { SyncTasks } from '#optional/sync/worker/sync-worker.ts';
import { callWorker, type StartWorker } from '#device/services/call-worker.ts';
import { createSync, type SyncTaskRunner, type SyncServiceDependencies } from './create-sync.ts';
import type { SyncService } from './sync-service.ts';
import { syncNeedsAttention } from './sync-status.ts';

/** Throttles syncing on focus, so that switching between windows doesn't cost a request every time. */
const FOCUS_THROTTLE_MS = 60_000;

export function openSync(
  services: Pick<SyncServiceDependencies, 'progress' | 'clock' | 'device' | 'flushPendingWrites'>,
  content: ContentService,
): SyncService {
  const sync = createSync({
    ...services,
    build: import.meta.env.BUILD_ID,
    sharedStorage: {
      // Sync counts as off as soon as another tab starts to delete everything, which aborts a running sync.
      read: (name) => (isPageStale() ? null : readWebStorage('localStorage', name)),
      write: (name, text) => writeWebStorage('localStorage', name, text),
    },
    runTask: createTaskRunner(content),
    withSyncLock: (work) => navigator.locks.request(storageName('syncDatabase'), work),
    knownFiles: openKnownFiles(storageName('syncDatabase')),
    setTimer: browserDependencies.setTimer,
  });
  let neededAttention = syncNeedsAttention(sync.state.value);
  sync.state.subscribe((state) => {
    // Discard the Today screen's cached HTML if it may be stale. That's the case during a merge, because a long merge
    // only announces its changes at the end, and the page may close first. It's also the case when Today's notice about
    // a sync problem has to appear or disappear.
    if (state.progress?.step === 'merge' || syncNeedsAttention(state) !== neededAttention) clearRememberedDays();
    neededAttention = syncNeedsAttention(state);
  });
  let lastReturnAtMs = 0;
  const onReturn = (): void => {
    lastReturnAtMs = performance.now();
    void sync.syncAutomatically();
  };
  // If sync is only set up later, `connect` starts the first sync instead.
  if (sync.state.value.pairing !== null) whenIdle(onReturn);
  addEventListener('storage', sync.reread);
  // A suspended page mustn't keep holding the sync lock, because that would block other tabs.
  addEventListener('pagehide', sync.interrupt);
  document.addEventListener('freeze', sync.interrupt);
  addEventListener('online', onReturn);
  addEventListener('focus', () => performance.now() - lastReturnAtMs > FOCUS_THROTTLE_MS && onReturn());
  // A page is also hidden when the learner navigates away. A transaction started at that point could be suspended with
  // the page and block the next one, so wait for a timer, which only fires if the page is still running.
  const onLeave = (): void => void setTimeout(() => void sync.syncChanges());
  document.addEventListener('visibilitychange', () => (document.hidden ? onLeave() : onReturn()));
  return sync;
}

const startWorker: StartWorker<SyncTasks> = () =>
  new Worker(new URL('../worker/sync-worker.ts', import.meta.url), { type: 'module' });

const createTaskRunner =
  (content: ContentService): SyncTaskRunner =>
  async (request, onProgress, abortSignal) => {
    const course = await loadCourseIdentity(content).catch(nullIfUnavailable);
    if (course === null) return failed({ kind: navigator.onLine ? 'no-worker' : 'offline' });
    const storageNames = {
      database: storageName('database'),
      imageDatabase: storageName('imageDatabase'),
      syncDatabase: storageName('syncDatabase'),
      bundleDatabase: storageName('bundleDatabase'),
      channel: storageName('channel'),
    };
    const workerRequest = { ...request, course, names: storageNames };
    const result = navigator.onLine
      ? await callWorker(startWorker, 'runSyncTask', workerRequest, { report: onProgress }, abortSignal)
      : null;
    return result ?? failed({ kind: navigator.onLine ? 'no-worker' : 'offline' });
  };
