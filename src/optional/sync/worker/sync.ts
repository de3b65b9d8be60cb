/**
 * Runs one sync: lists the remote's files, merges those that have changed, and uploads every event that isn't in any
 * file. It doesn't matter who wrote an event or why it's missing, so the same rule propagates a restored backup,
 * refills an emptied remote and recovers from a damaged file. Nothing here can remove an event from the log, and any
 * step can be interrupted and repeated.
 */
import { failed, ok, type Result } from '#base/result.ts';
import { checkCourseMarker, markRemoteCourse } from './course-marker.ts';
import { downloadEvents } from './download.ts';
import { partitionFilesByKey } from './file-names.ts';
import { withRetries } from './retries.ts';
import { syncImages } from './sync-images.ts';
import {
  getKnownFileIds,
  type KnownFile,
  toDeviceSyncError,
  type SyncError,
  type SyncDependencies,
  type SyncReport,
} from './sync-types.ts';
import { uploadEvents } from './upload.ts';

export interface SyncOptions {
  /**
   * Checks the cached files against the whole log, and downloads unreadable files again. That's slower, so it's only
   * used for a manual sync and for the first sync after an app update.
   */
  readonly isThorough: boolean;
  /** The sync's start time, in UTC ms. */
  readonly nowMs: number;
}

/** A large image collection is spread over several syncs, so that new answers wait for at most this many bundles. */
const MAX_BUNDLES_PER_SYNC = 10;

export function sync(
  dependencies: SyncDependencies,
  { isThorough, nowMs }: SyncOptions,
): Promise<Result<SyncReport, SyncError>> {
  const eventTotals = { received: 0, sent: 0 };
  return withRetries(dependencies.network, (attempt) =>
    syncOnce(dependencies, { isThorough: isThorough && attempt === 0, nowMs }, eventTotals),
  );
}

async function syncOnce(
  dependencies: SyncDependencies,
  { isThorough, nowMs }: SyncOptions,
  /** Running totals of events, shared by all the attempts of one sync. */
  eventTotals: { received: number; sent: number },
): Promise<Result<SyncReport, SyncError>> {
  const { log, knownFiles, remote, address, key } = dependencies;
  const summary = await log.summary();
  if (!summary.ok) return failed(toDeviceSyncError(summary.error));
  const { device } = summary.value;
  // A cleared log has a new device ID, which changes the scope and so invalidates the cache.
  const loadResult = await knownFiles.load(`${address} ${key.id} ${device}`);
  if (!loadResult.ok) return failed(toDeviceSyncError(loadResult.error));
  const cachedFiles = isThorough ? await pruneKnownFiles(dependencies, loadResult.value) : loadResult;
  if (!cachedFiles.ok) return failed(toDeviceSyncError(cachedFiles.error));

  const remoteFiles = await remote.list();
  if (!remoteFiles.ok) return remoteFiles;
  const logFiles = partitionFilesByKey(remoteFiles.value, key.id);
  if (!logFiles.ok) return logFiles;
  const { ours: filesForThisKey, others: filesForOtherKeys } = logFiles.value;
  const courseCheck = await checkCourseMarker(dependencies, remoteFiles.value);
  if (!courseCheck.ok) return courseCheck;

  const downloadResult = await downloadEvents(
    dependencies,
    device,
    filesForThisKey,
    cachedFiles.value,
    (count) => (eventTotals.received += count),
  );
  if (!downloadResult.ok) return downloadResult;
  const uploadResult = await uploadEvents(
    dependencies,
    device,
    downloadResult.value,
    (count) => (eventTotals.sent += count),
  );
  if (!uploadResult.ok) return uploadResult;
  const markResult = await markRemoteCourse(dependencies, remoteFiles.value);
  if (!markResult.ok) return markResult;
  const logReport: SyncReport = {
    ...eventTotals,
    stored: uploadResult.value.stored,
    troubles: [
      ...listUnreadableFiles(uploadResult.value.files),
      ...filesForOtherKeys.map(({ name }) => ({ name, trouble: 'other-key' as const })),
    ],
  };
  const imageResult = await syncImages(dependencies, remoteFiles.value, {
    isThorough,
    nowMs,
    // If events were received, leave the images for the next sync, so that the page gets the events without waiting.
    maxBundles: eventTotals.received > 0 ? 0 : MAX_BUNDLES_PER_SYNC,
    onTransfer: (fraction, soFar) =>
      dependencies.onProgress({ step: 'images', fraction, partialReport: { ...logReport, images: soFar } }),
  });
  if (!imageResult.ok) return imageResult;
  if (imageResult.value === null) return ok(logReport);
  const { report, bundles } = imageResult.value;
  return ok({ ...logReport, images: report, troubles: [...logReport.troubles, ...listUnreadableFiles(bundles)] });
}

const listUnreadableFiles = (files: readonly KnownFile[]): SyncReport['troubles'] =>
  files.flatMap(({ name, trouble }) => (trouble === undefined ? [] : [{ name, trouble }]));

/**
 * Removes files from the cache if they were unreadable, or have an event that turns out not to be in the log. Returns
 * the remaining files.
 */
async function pruneKnownFiles(
  { log, knownFiles }: SyncDependencies,
  files: readonly KnownFile[],
): ReturnType<SyncDependencies['knownFiles']['load']> {
  if (files.length === 0) return ok(files);
  const events = await log.find(() => true, Number.POSITIVE_INFINITY);
  if (!events.ok) return events;
  const idsInLog = new Set(events.value.map(({ id }) => id));
  const isValid = (file: KnownFile): boolean =>
    file.trouble === undefined && getKnownFileIds(file).every((id) => idsInLog.has(id));
  const invalidNames = new Set(files.filter((file) => !isValid(file)).map(({ name }) => name));
  const removeResult = await knownFiles.update([], [...invalidNames]);
  return removeResult.ok ? ok(files.filter(({ name }) => !invalidNames.has(name))) : removeResult;
}
