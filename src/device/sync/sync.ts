/**
 * One sync: list the files, merge those that have changed, and upload every event that no file holds. The rule for
 * uploading does not ask who wrote an event or why it is missing, so it also passes on a restored backup, fills an
 * emptied storage and makes up for a damaged file. Nothing here can remove an event from the log, and any step may be
 * cut off and repeated.
 */
import { failed, ok, type Result } from '#base/result.ts';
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
   * Compares the whole log with what is known of the files, and reads those again that gave trouble. That takes longer,
   * so it is for a learner who asks for a sync, and for the first sync after an update.
   */
  readonly isThorough: boolean;
  /** When the sync begins, in UTC ms. */
  readonly nowMs: number;
}

/** A large collection of images takes several syncs, so that new answers wait only for this many bundles. */
const BUNDLES_PER_SYNC = 10;

export function sync(
  parts: SyncDependencies,
  { isThorough, nowMs }: SyncOptions,
): Promise<Result<SyncReport, SyncError>> {
  const counts = { received: 0, sent: 0 };
  return withRetries(parts.network, (tries) =>
    syncOnce(parts, { isThorough: isThorough && tries === 0, nowMs }, counts),
  );
}

async function syncOnce(
  parts: SyncDependencies,
  { isThorough, nowMs }: SyncOptions,
  counts: { received: number; sent: number },
): Promise<Result<SyncReport, SyncError>> {
  const { log, knownFiles, remote, address, key } = parts;
  const summary = await log.summary();
  if (!summary.ok) return failed(toDeviceSyncError(summary.error));
  const { device } = summary.value;
  // An emptied log has a new device id, so what was known about the old one is forgotten.
  const loaded = await knownFiles.load(`${address} ${key.id} ${device}`);
  if (!loaded.ok) return failed(toDeviceSyncError(loaded.error));
  const remembered = isThorough ? await verified(parts, loaded.value) : loaded;
  if (!remembered.ok) return failed(toDeviceSyncError(remembered.error));

  const listed = await remote.list();
  if (!listed.ok) return listed;
  const files = partitionFilesByKey(listed.value, key.id);
  if (!files.ok) return files;
  const { ours, others } = files.value;

  const known = await downloadEvents(parts, device, ours, remembered.value, (added) => (counts.received += added));
  if (!known.ok) return known;
  const uploaded = await uploadEvents(parts, device, known.value, (sent) => (counts.sent += sent));
  if (!uploaded.ok) return uploaded;
  const logReport: SyncReport = {
    ...counts,
    stored: uploaded.value.stored,
    troubles: [
      ...troublesOf(uploaded.value.files),
      ...others.map(({ name }) => ({ name, trouble: 'other-key' as const })),
    ],
  };
  const images = await syncImages(parts, listed.value, {
    isThorough,
    nowMs,
    // The page should hear of new events before it waits for their images.
    maxBundles: counts.received > 0 ? 0 : BUNDLES_PER_SYNC,
    onTransfer: (fraction, soFar) =>
      parts.onProgress({ step: 'images', fraction, soFar: { ...logReport, images: soFar } }),
  });
  if (!images.ok) return images;
  if (images.value === null) return ok(logReport);
  const { report, bundles } = images.value;
  return ok({ ...logReport, images: report, troubles: [...logReport.troubles, ...troublesOf(bundles)] });
}

const troublesOf = (files: readonly KnownFile[]): SyncReport['troubles'] =>
  files.flatMap(({ name, trouble }) => (trouble === undefined ? [] : [{ name, trouble }]));

/** Forgets the files that gave trouble, and those with an event that the log does not have after all. */
async function verified(
  { log, knownFiles }: SyncDependencies,
  files: readonly KnownFile[],
): ReturnType<SyncDependencies['knownFiles']['load']> {
  if (files.length === 0) return ok(files);
  const events = await log.find(() => true, Number.POSITIVE_INFINITY);
  if (!events.ok) return events;
  const inLog = new Set(events.value.map(({ id }) => id));
  const isSound = (file: KnownFile): boolean =>
    file.trouble === undefined && getKnownFileIds(file).every((id) => inLog.has(id));
  const doubtful = new Set(files.filter((file) => !isSound(file)).map(({ name }) => name));
  const changed = await knownFiles.change([], [...doubtful]);
  return changed.ok ? ok(files.filter(({ name }) => !doubtful.has(name))) : changed;
}
