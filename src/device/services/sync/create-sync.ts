/** Decides when a sync runs, and keeps its outcome. The sync itself happens in a worker. */
import { signal } from '@preact/signals';
import { failed, ok, type Result } from '#base/result.ts';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import type { Services } from '#device/services/services.ts';
import type { StoredKnownFiles } from '#device/sync/known-files.ts';
import type { SyncProgress, SyncReport } from '#device/sync/sync-types.ts';
import type { ConnectionTestResult } from '#device/sync/test-connection.ts';
import type { SyncRequest } from '#device/workers/sync-worker.ts';
import { encodeSyncCode, decodeSyncCode } from './sync-code.ts';
import type { SyncFailure, SyncProblem, SyncService, SyncState, SyncStatus } from './sync-service.ts';
import { computeRetryDelayMs, isRepeatedFailure, getRemainingCooldownMs } from './sync-backoff.ts';
import { isUnconfirmedFailure, parseSyncStatus } from './sync-status.ts';

export type SyncTaskRunner = (
  request: Omit<SyncRequest, 'names'>,
  onProgress: (progress: SyncProgress) => void,
  stop: AbortSignal,
) => Promise<Result<SyncReport | ConnectionTestResult, SyncProblem>>;

export interface SyncServiceDependencies extends Pick<Services, 'progress' | 'clock' | 'device'> {
  readonly build: string;
  /** Texts that all tabs share. `write` returns whether the text is kept. */
  readonly sharedStorage: {
    readonly read: (name: 'syncCode' | 'syncStatus') => string | null;
    readonly write: (name: 'syncCode' | 'syncStatus', text: string | null) => boolean;
  };
  readonly runTask: SyncTaskRunner;
  /** Runs `work` while no other tab syncs. */
  readonly withSyncLock: <Value>(work: () => Promise<Value>) => Promise<Value>;
  readonly knownFiles: Pick<StoredKnownFiles, 'hasAnyEvent' | 'countStored' | 'clear'>;
  /** Writes what the learner has done so far to the log. */
  readonly finishWriting: () => Promise<unknown>;
  readonly setTimer: (run: () => void, ms: number) => () => void;
}

export interface SyncScheduler extends SyncService {
  /** Something suggests that the storage may have changed, or can be reached again. */
  readonly syncAutomatically: () => Promise<void>;
  /** Another tab has changed the kept texts. */
  readonly reread: () => void;
  /** Ends the running sync, which the next one makes up for. */
  readonly interrupt: () => void;
}

/** Each upload is a commit in a repository, so we wait for a pause in studying instead of sending every answer. */
const PAUSE_MS = 45_000;
/** How long a transfer of pictures may go on while the log waits for another sync. */
const GIVE_WAY_MS = 10_000;

export function createSync(dependencies: SyncServiceDependencies): SyncScheduler {
  const { progress, clock, device, build, sharedStorage, runTask, withSyncLock, knownFiles, finishWriting, setTimer } =
    dependencies;
  const state = signal<SyncState>({ ...readKept(sharedStorage), isRunning: false, progress: null });
  const show = (change: Partial<SyncState>): void => void (state.value = { ...state.value, ...change });
  let stop = new AbortController();
  let running: Promise<void> | null = null;
  /** The sync that has been asked for and has not begun. */
  let wanted: { readonly isThorough: boolean } | null = null;
  /** Resolves when the running sync is done with the log, even if its pictures take much longer. */
  let logSynced = Promise.resolve();
  let onLogSynced = (): void => {};
  /** Tells the running sync that another one is wanted. */
  let onWanted = (): void => {};
  let failures = 0;
  let cancelRetry = (): void => {};
  let cancelPause = (): void => {};

  const reread = (): void => {
    const { isRunning, progress: done, pairing } = state.value;
    state.value = { ...readKept(sharedStorage), isRunning, progress: done };
    if (JSON.stringify(pairing) !== JSON.stringify(state.value.pairing)) stop.abort();
  };
  const keepStatus = (status: SyncStatus): void => {
    const isKept = sharedStorage.write('syncStatus', JSON.stringify(status));
    if (isKept) reread();
    else show(status);
  };

  async function syncOnce(isAsked: boolean): Promise<void> {
    reread();
    const { pairing, worked, failed: last } = state.value;
    if (pairing === null) return;
    const waitMs = getRemainingCooldownMs(last, clock.now().at, isAsked);
    if (waitMs > 0) return retryIn(waitMs);
    const { signal: stopped } = (stop = new AbortController());
    // The page opens the database first, because only it keeps a copy before an upgrade.
    await Promise.all([progress.summary(), finishWriting()]);
    const task = { isThorough: isAsked || worked?.build !== build, nowMs: clock.now().at };
    const result = await runGivingWay({ pairing, task }, stopped);
    reread();
    if (stopped.aborted) return;
    const { at } = clock.now();
    const isCodeKept = state.value.isCodeKept === true;
    if (!result.ok) {
      const since = last?.since ?? (result.error.kind === 'offline' ? undefined : at);
      const failure = {
        problem: result.error,
        at,
        since,
        isRepeated: isRepeatedFailure(last, result.error, at, isAsked),
      };
      keepStatus({ ...(worked && { worked }), failed: failure, isCodeKept });
      retryAfter(failure);
    } else if ('stored' in result.value) {
      failures = 0;
      keepStatus({ worked: { ...withEarlierParts(result.value, worked), at, build }, isCodeKept });
      if (result.value.images?.hasMore) wanted ??= { isThorough: false };
      if (result.value.images?.tooLarge) retryIn(DAY_MS);
      if (result.value.received > 0) await acceptReceived();
    }
  }

  /** Runs a sync, but gives up its pictures if they keep the next sync waiting. That one sends the log and tries them again. */
  async function runGivingWay(asked: Parameters<SyncTaskRunner>[0], stopped: AbortSignal): ReturnType<SyncTaskRunner> {
    const end = new AbortController();
    if (stopped.aborted) end.abort();
    stopped.addEventListener('abort', () => end.abort());
    let soFar: SyncReport | undefined;
    let cancelGivingWay: (() => void) | undefined;
    // A sync that starts again after an error is back at the log, which must not be cut short.
    const giveWay = (): void => {
      cancelGivingWay = undefined;
      if (soFar) end.abort();
    };
    onWanted = () => {
      if (soFar && isWanted()) cancelGivingWay ??= setTimer(giveWay, GIVE_WAY_MS);
    };
    const onProgress = (done: SyncProgress): void => {
      show({ progress: done });
      soFar = done.soFar;
      if (soFar) onLogSynced();
      onWanted();
    };
    const result = await runTask(asked, onProgress, end.signal);
    cancelGivingWay?.();
    onWanted = () => {};
    return end.signal.aborted && soFar ? ok(soFar) : result;
  }

  function retryAfter(failure: SyncFailure): void {
    // A sync that was already waiting would come too soon to tell whether the refusal lasts.
    if (isUnconfirmedFailure(failure) && wanted?.isThorough === false) wanted = null;
    retryIn(computeRetryDelayMs(failure, failures++));
  }

  function retryIn(ms: number): void {
    cancelRetry();
    cancelRetry = setTimer(() => void request(false), ms);
  }

  async function acceptReceived(): Promise<void> {
    const log = await progress.summary();
    device.acceptLog(log.ok ? log.value : undefined);
  }

  /** Requests that come during a sync are all answered by one more. */
  function request(isThorough: boolean): Promise<void> {
    if (state.value.pairing === null) return Promise.resolve();
    wanted = { isThorough: isThorough || wanted?.isThorough === true };
    onWanted();
    return (running ??= runWanted());
  }

  const isWanted = (): boolean => wanted !== null;

  async function runWanted(): Promise<void> {
    show({ isRunning: true });
    logSynced = new Promise((resolve) => (onLogSynced = resolve));
    try {
      do {
        await withSyncLock(() => {
          const isAsked = wanted?.isThorough === true;
          wanted = null;
          cancelRetry();
          return syncOnce(isAsked);
        });
      } while (isWanted());
    } finally {
      running = null;
      show({ isRunning: false, progress: null });
      onLogSynced();
    }
  }

  const syncAutomatically = (): Promise<void> => request(false);

  async function syncChanges(): Promise<void> {
    if (state.value.pairing === null) return;
    await Promise.all([logSynced, finishWriting()]);
    const log = await progress.summary();
    const report = state.value.progress?.soFar ?? state.value.worked;
    if (log.ok && log.value.events !== report?.stored) await syncAutomatically();
  }

  progress.subscribe(() => {
    cancelPause();
    cancelPause = setTimer(() => void syncChanges(), PAUSE_MS);
  });

  return {
    state,
    reread,
    interrupt: () => stop.abort(),
    syncAutomatically,
    syncChanges,
    syncNow: () => request(true),
    connect: async (pairing, isCodeKept) => {
      const tested = await withSyncLock(() =>
        runTask({ pairing, task: 'test' }, () => {}, new AbortController().signal),
      );
      if (!tested.ok) return tested;
      const { located: access = pairing.access } = 'located' in tested.value ? tested.value : {};
      if (!sharedStorage.write('syncCode', encodeSyncCode({ ...pairing, access }))) {
        return failed({ kind: 'device', fault: { kind: 'denied' } });
      }
      keepStatus({ isCodeKept });
      void request(false);
      return ok(undefined);
    },
    countUnsent: async () => {
      await finishWriting();
      const stored = await knownFiles.countStored();
      const log = await progress.summary();
      if (!stored.ok) return stored;
      const images = state.value.worked?.images?.unsent ?? 0;
      return log.ok ? ok(Math.max(0, log.value.events - stored.value) + images) : log;
    },
    confirmCodeKept: () => keepStatus({ ...parseSyncStatus(sharedStorage.read('syncStatus')), isCodeKept: true }),
    disconnect: async () => {
      sharedStorage.write('syncCode', null);
      sharedStorage.write('syncStatus', null);
      reread();
      // If the cache cannot be cleared, it only names events by their ids, and is replaced when sync is set up again.
      await withSyncLock(knownFiles.clear);
    },
    takeBack: (addedIds) =>
      withSyncLock(async () => {
        const isUploaded = await knownFiles.hasAnyEvent(addedIds);
        if (!isUploaded.ok) return isUploaded;
        return isUploaded.value ? failed({ kind: 'uploaded' }) : progress.takeBack(addedIds);
      }),
  };
}

/** The syncs that transfer one collection of images count as one, so that the last of them tells what all have done. */
function withEarlierParts(report: SyncReport, earlier: SyncReport | undefined): SyncReport {
  if (!report.images || !earlier?.images?.hasMore) return report;
  const sums = (one: Pick<SyncReport, 'received' | 'sent'>, other: typeof one) => ({
    received: one.received + other.received,
    sent: one.sent + other.sent,
  });
  return { ...report, ...sums(report, earlier), images: { ...report.images, ...sums(report.images, earlier.images) } };
}

function readKept(kept: SyncServiceDependencies['sharedStorage']): SyncStatus & Pick<SyncState, 'pairing'> {
  const pairing = decodeSyncCode(kept.read('syncCode') ?? '');
  return pairing.ok ? { ...parseSyncStatus(kept.read('syncStatus')), pairing: pairing.value } : { pairing: null };
}
