/** Decides when to sync, and saves each sync's outcome. The sync itself runs in a worker. */
import { signal } from '@preact/signals';
import { isDeepEqual } from '#base/deep-equal.ts';
import { failed, ok, type Result } from '#base/result.ts';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import type { Services } from '#device/services/services.ts';
import type { StoredKnownFiles } from '#optional/sync/worker/known-files.ts';
import type { SyncProgress, SyncReport } from '#optional/sync/worker/sync-types.ts';
import type { ConnectionTestResult } from '#optional/sync/worker/test-connection.ts';
import type { SyncRequest } from '#optional/sync/worker/sync-worker.ts';
import { encodeSyncCode, decodeSyncCode } from './sync-code.ts';
import type { SyncFailure, SyncProblem, SyncService, SyncState, SyncStatus } from './sync-service.ts';
import { computeRetryDelayMs, isRepeatedFailure, getRemainingCooldownMs } from './sync-backoff.ts';
import { isUnconfirmedFailure, parseSyncStatus } from './sync-status.ts';

/** Runs one sync, or one connection test if the request's `task` is `'test'`. */
export type SyncTaskRunner = (
  request: Omit<SyncRequest, 'names' | 'course'>,
  onProgress: (progress: SyncProgress) => void,
  abortSignal: AbortSignal,
) => Promise<Result<SyncReport | ConnectionTestResult, SyncProblem>>;

export interface SyncServiceDependencies extends Pick<Services, 'progress' | 'clock' | 'device'> {
  /** The ID of the running app's build. */
  readonly build: string;
  /** Storage that all tabs share. `write` returns whether it succeeded. */
  readonly sharedStorage: {
    readonly read: (name: 'syncCode' | 'syncStatus') => string | null;
    readonly write: (name: 'syncCode' | 'syncStatus', text: string | null) => boolean;
  };
  readonly runTask: SyncTaskRunner;
  /** Runs `work` while holding a lock, so that no other tab syncs at the same time. */
  readonly withSyncLock: <Value>(work: () => Promise<Value>) => Promise<Value>;
  /** The cache of which events are already on the remote. */
  readonly knownFiles: Pick<StoredKnownFiles, 'hasAnyEvent' | 'countConfirmedEvents' | 'clear'>;
  /** Flushes the learner's pending actions to the log. */
  readonly flushPendingWrites: () => Promise<unknown>;
  /** Like `setTimeout`, but returns a function that cancels the timer. */
  readonly setTimer: (run: () => void, ms: number) => () => void;
}

export interface SyncScheduler extends SyncService {
  /** Call this when the remote storage may have changed, or may be reachable again. */
  readonly syncAutomatically: () => Promise<void>;
  /** Reloads the state from `sharedStorage`. Call this when another tab has changed it. */
  readonly reread: () => void;
  /** Aborts the running sync. The next sync catches up on whatever it missed. */
  readonly interrupt: () => void;
}

/** Each upload to a repository is a commit, so we wait for a pause in studying instead of uploading every answer. */
const DEBOUNCE_MS = 45_000;
/** How long an image transfer may continue once another sync is queued to send the log. */
const IMAGE_GRACE_PERIOD_MS = 10_000;

export function createSync(dependencies: SyncServiceDependencies): SyncScheduler {
  const {
    progress,
    clock,
    device,
    build,
    sharedStorage,
    runTask,
    withSyncLock,
    knownFiles,
    flushPendingWrites,
    setTimer,
  } = dependencies;
  const state = signal<SyncState>({ ...readSavedState(sharedStorage), isRunning: false, progress: null });
  const updateState = (change: Partial<SyncState>): void => void (state.value = { ...state.value, ...change });
  /** Aborts the running sync. */
  let syncController = new AbortController();
  /** The promise of `runQueuedSyncs`, while it's running. */
  let runningLoop: Promise<void> | null = null;
  /** The sync that has been requested but hasn't started. `isThorough` is true if the learner asked for it. */
  let queuedSync: { readonly isThorough: boolean } | null = null;
  /** Resolves once the running sync has finished with the log, even if its images take much longer. */
  let logSynced = Promise.resolve();
  let onLogSynced = (): void => {};
  /** Notifies the running sync that another one is queued. */
  let onSyncQueued = (): void => {};
  /** A sync that's already waiting for the lock would otherwise go ahead of the work that it's paused for. */
  let isPaused = false;
  let consecutiveFailures = 0;
  let cancelRetry = (): void => {};
  let cancelDebounce = (): void => {};

  /** Reloads the shared state, and aborts the running sync if the pairing (the remote and the key) has changed. */
  const reread = (): void => {
    const { isRunning, progress: syncProgress, pairing } = state.value;
    state.value = { ...readSavedState(sharedStorage), isRunning, progress: syncProgress };
    if (!isDeepEqual(pairing, state.value.pairing)) syncController.abort();
  };
  const saveStatus = (status: SyncStatus): void => {
    const isSaved = sharedStorage.write('syncStatus', JSON.stringify(status));
    if (isSaved) reread();
    else updateState(status);
  };

  /** Runs one sync, saves its outcome and schedules any retry. During a cooldown, it only schedules the retry. */
  async function syncOnce(isManual: boolean): Promise<void> {
    reread();
    const { pairing, worked: lastSuccess, failed: lastFailure } = state.value;
    if (pairing === null || isPaused) return;
    const waitMs = getRemainingCooldownMs(lastFailure, clock.now().at, isManual);
    if (waitMs > 0) return scheduleRetry(waitMs);
    const { signal: abortSignal } = (syncController = new AbortController());
    // Open the database on the main thread first, because the worker doesn't take a snapshot before an upgrade.
    await Promise.all([progress.summary(), flushPendingWrites()]);
    // A manual sync and a build's first sync are thorough: they check the cached files against the whole log.
    const task = { isThorough: isManual || lastSuccess?.build !== build, nowMs: clock.now().at };
    const result = await runPreemptibleSync({ pairing, task }, abortSignal);
    // Another tab may have changed the pairing in the meantime, in which case `reread` aborts and we drop the result.
    reread();
    if (abortSignal.aborted) return;
    const { at } = clock.now();
    const isCodeKept = state.value.isCodeKept === true;
    if (!result.ok) {
      // If the clock has been set back, the series mustn't start in the future, or it would never count as long.
      const earlierStart = lastFailure?.since === undefined ? undefined : Math.min(lastFailure.since, at);
      const failingSince = earlierStart ?? (result.error.kind === 'offline' ? undefined : at);
      const failure = {
        problem: result.error,
        at,
        since: failingSince,
        isRepeated: isRepeatedFailure(lastFailure, result.error, at, isManual),
      };
      saveStatus({ ...(lastSuccess && { worked: lastSuccess }), failed: failure, isCodeKept });
      retryAfterFailure(failure);
    } else if ('stored' in result.value) {
      // The `stored` check above only narrows the type: a sync report has that field, and a connection test's result
      // doesn't.
      consecutiveFailures = 0;
      saveStatus({ worked: { ...addPreviousTotals(result.value, lastSuccess), at, build }, isCodeKept });
      if (result.value.images?.hasMore) queuedSync ??= { isThorough: false };
      if (result.value.images?.tooLarge) scheduleRetry(DAY_MS);
      if (result.value.received > 0) await acceptMergedLog();
    }
  }

  /**
   * Runs a sync, but abandons its image transfer if that delays a queued sync. The queued sync then sends the log and
   * retries the images.
   */
  async function runPreemptibleSync(
    syncRequest: Parameters<SyncTaskRunner>[0],
    abortSignal: AbortSignal,
  ): ReturnType<SyncTaskRunner> {
    const taskController = new AbortController();
    if (abortSignal.aborted) taskController.abort();
    abortSignal.addEventListener('abort', () => taskController.abort());
    // Only set once the log is synced and the images are being transferred.
    let partialReport: SyncReport | undefined;
    let cancelPreemption: (() => void) | undefined;
    // If the sync has restarted after an error, it's transferring the log again, and that mustn't be interrupted.
    const preempt = (): void => {
      cancelPreemption = undefined;
      if (partialReport) taskController.abort();
    };
    onSyncQueued = () => {
      if (partialReport && hasQueuedSync()) cancelPreemption ??= setTimer(preempt, IMAGE_GRACE_PERIOD_MS);
    };
    const onProgress = (syncProgress: SyncProgress): void => {
      updateState({ progress: syncProgress });
      partialReport = syncProgress.partialReport;
      if (partialReport) onLogSynced();
      onSyncQueued();
    };
    const result = await runTask(syncRequest, onProgress, taskController.signal);
    cancelPreemption?.();
    onSyncQueued = () => {};
    return taskController.signal.aborted && partialReport ? ok(partialReport) : result;
  }

  function retryAfterFailure(failure: SyncFailure): void {
    // Drop a queued automatic sync, because it would run too soon to tell whether the failure is permanent.
    if (isUnconfirmedFailure(failure) && queuedSync?.isThorough === false) queuedSync = null;
    scheduleRetry(computeRetryDelayMs(failure, consecutiveFailures++));
  }

  function scheduleRetry(delayMs: number): void {
    cancelRetry();
    cancelRetry = setTimer(() => void requestSync(false), delayMs);
  }

  /** A merge can change the log's device ID, which mustn't be mistaken for a wiped database. */
  async function acceptMergedLog(): Promise<void> {
    const log = await progress.summary();
    device.acceptLog(log.ok ? log.value : undefined);
  }

  /** Queues a sync. All requests that arrive while a sync is running are coalesced into a single extra sync. */
  function requestSync(isManual: boolean): Promise<void> {
    if (state.value.pairing === null) return Promise.resolve();
    queuedSync = { isThorough: isManual || queuedSync?.isThorough === true };
    onSyncQueued();
    return (runningLoop ??= runQueuedSyncs());
  }

  const hasQueuedSync = (): boolean => queuedSync !== null;

  async function runQueuedSyncs(): Promise<void> {
    updateState({ isRunning: true });
    logSynced = new Promise((resolve) => (onLogSynced = resolve));
    try {
      do {
        await withSyncLock(() => {
          const isManual = queuedSync?.isThorough === true;
          queuedSync = null;
          cancelRetry();
          return syncOnce(isManual);
        });
      } while (hasQueuedSync());
    } finally {
      runningLoop = null;
      updateState({ isRunning: false, progress: null });
      onLogSynced();
    }
  }

  const syncAutomatically = (): Promise<void> => requestSync(false);

  async function syncChanges(): Promise<void> {
    if (state.value.pairing === null) return;
    await Promise.all([logSynced, flushPendingWrites()]);
    const log = await progress.summary();
    // `stored` is the number of the log's events that are known to be on the remote.
    const report = state.value.progress?.partialReport ?? state.value.worked;
    if (log.ok && log.value.events !== report?.stored) await syncAutomatically();
  }

  progress.subscribe(() => {
    cancelDebounce();
    cancelDebounce = setTimer(() => void syncChanges(), DEBOUNCE_MS);
  });

  return {
    state,
    reread,
    interrupt: () => syncController.abort(),
    syncAutomatically,
    syncChanges,
    syncNow: () => requestSync(true),
    connect: async (pairing, isCodeKept, abortSignal = new AbortController().signal) => {
      const testResult = await withSyncLock(() => runTask({ pairing, task: 'test' }, () => {}, abortSignal));
      if (abortSignal.aborted) return failed({ kind: 'no-worker' });
      if (!testResult.ok) return testResult;
      // The test may have corrected the access details, using the server's response.
      const { correctedAccess: access = pairing.access } =
        'correctedAccess' in testResult.value ? testResult.value : {};
      if (!sharedStorage.write('syncCode', encodeSyncCode({ ...pairing, access }))) {
        return failed({ kind: 'device', fault: { kind: 'denied' } });
      }
      saveStatus({ isCodeKept });
      void requestSync(false);
      return ok(undefined);
    },
    countUnsent: async () => {
      await flushPendingWrites();
      const remoteEventCount = await knownFiles.countConfirmedEvents();
      const log = await progress.summary();
      if (!remoteEventCount.ok) return remoteEventCount;
      const unsentImageCount = state.value.worked?.images?.unsent ?? 0;
      return log.ok ? ok(Math.max(0, log.value.events - remoteEventCount.value) + unsentImageCount) : log;
    },
    confirmCodeSaved: () => saveStatus({ ...parseSyncStatus(sharedStorage.read('syncStatus')), isCodeKept: true }),
    disconnect: async () => {
      sharedStorage.write('syncCode', null);
      sharedStorage.write('syncStatus', null);
      reread();
      // It's fine if clearing this cache fails. It only holds event IDs, and it's replaced when sync is set up again.
      await withSyncLock(knownFiles.clear);
    },
    pause: (work) => {
      isPaused = true;
      syncController.abort();
      return withSyncLock(work).finally(() => {
        isPaused = false;
        reread();
        void syncAutomatically();
      });
    },
    takeBack: (addedIds) =>
      withSyncLock(async () => {
        const isUploaded = await knownFiles.hasAnyEvent(addedIds);
        if (!isUploaded.ok) return isUploaded;
        return isUploaded.value ? failed({ kind: 'uploaded' }) : progress.takeBack(addedIds);
      }),
  };
}

/**
 * Transferring many images can take several syncs. They count as one, so each report includes the previous one's
 * totals.
 */
function addPreviousTotals(report: SyncReport, previousReport: SyncReport | undefined): SyncReport {
  if (!report.images || !previousReport?.images?.hasMore) return report;
  const sumCounts = (a: Pick<SyncReport, 'received' | 'sent'>, b: typeof a) => ({
    received: a.received + b.received,
    sent: a.sent + b.sent,
  });
  return {
    ...report,
    ...sumCounts(report, previousReport),
    images: { ...report.images, ...sumCounts(report.images, previousReport.images) },
  };
}

function readSavedState(
  sharedStorage: SyncServiceDependencies['sharedStorage'],
): SyncStatus & Pick<SyncState, 'pairing'> {
  const pairing = decodeSyncCode(sharedStorage.read('syncCode') ?? '');
  return pairing.ok
    ? { ...parseSyncStatus(sharedStorage.read('syncStatus')), pairing: pairing.value }
    : { pairing: null };
}
