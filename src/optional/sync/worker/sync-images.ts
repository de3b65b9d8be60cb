/**
 * Syncs the images for the learner's own cards, after the log. A device downloads the images that its cards use and
 * that it doesn't have, and uploads those that aren't in any bundle. As with the log, this also replaces anything that
 * was lost or damaged.
 */
import { computeChecksum } from '#base/checksum.ts';
import { failed, ok, type Result } from '#base/result.ts';
import { collectCardImageIds } from '#study/progress/decks/images-in-use.ts';
import { hasWritingContent } from '#study/progress/writing/writing.ts';
import { isBundleForKey, unsealBundle } from './bundles.ts';
import { tryStartTransfer, type ImageSyncState, getRemoteImageIds, recordBundle } from './image-sync-state.ts';
import { MAX_SYNC_DOWNLOAD_BYTES } from './sync-limits.ts';
import { downloadAndUnseal } from './download-and-unseal.ts';
import type { RemoteFile } from './remote.ts';
import {
  getKnownFileIds,
  type ImageSyncReport,
  type KnownFile,
  toDeviceSyncError,
  type SyncError,
  type SyncDependencies,
} from './sync-types.ts';
import { uploadImages } from './upload-images.ts';
import { isUploadLimitActive, UPLOAD_LIMIT_ENTRY_NAME, wasUploadRecentlyRejected } from './upload-limit.ts';

interface ImageSyncOptions {
  /** See `SyncOptions.isThorough`. */
  readonly isThorough: boolean;
  readonly nowMs: number;
  /** The maximum number of bundles to transfer. The report's `hasMore` says whether any are left. */
  readonly maxBundles: number;
  /** Called before each transfer, with the progress so far. */
  readonly onTransfer: ImageSyncState['onTransfer'];
}

type SyncResultPromise<Value> = Promise<Result<Value, SyncError>>;

/**
 * The name of a special entry in `knownBundles`. An image sync is "settled" when it has no bundles left to transfer.
 * The entry's `version` is the result of `computeSettledChecksum` at that point.
 */
const SETTLED_ENTRY_NAME = 'settled';

/**
 * Resolves with the report and the known bundles, or with `null` if neither the device nor the remote has any images.
 */
export async function syncImages(
  dependencies: SyncDependencies,
  remoteFiles: readonly RemoteFile[],
  { isThorough, ...options }: ImageSyncOptions,
): SyncResultPromise<{ readonly report: ImageSyncReport; readonly bundles: readonly KnownFile[] } | null> {
  const { log, images, knownBundles, key, address } = dependencies;
  const bundleFiles = remoteFiles.filter(({ name }) => isBundleForKey(key, name));
  const sizes = await images.sizes();
  if (!sizes.ok) return failed(toDeviceSyncError(sizes.error));
  if (bundleFiles.length === 0 && sizes.value.size === 0) return ok(null);
  const [cachedEntries, ownDeckRow] = await Promise.all([
    knownBundles.load(`${address} ${key.id}`),
    log.row('ownDeck', 'all'),
  ]);
  if (!cachedEntries.ok) return failed(toDeviceSyncError(cachedEntries.error));
  if (!ownDeckRow.ok) return failed(toDeviceSyncError(ownDeckRow.error));
  const validEntries = selectValidEntries(cachedEntries.value, bundleFiles, isThorough, options.nowMs);
  const staleNames = cachedEntries.value.filter(({ name }) => !validEntries.has(name)).map(({ name }) => name);
  const removeResult = await knownBundles.update([], staleNames);
  if (!removeResult.ok) return failed(toDeviceSyncError(removeResult.error));

  const state: ImageSyncState = {
    ...options,
    dependencies,
    sizes: new Map(sizes.value),
    bundles: new Map([...validEntries].filter(([name]) => isBundleForKey(key, name))),
    minRejectedBundleBytes: Number(validEntries.get(UPLOAD_LIMIT_ENTRY_NAME)?.version ?? Number.POSITIVE_INFINITY),
    wasRecentlyRejected: wasUploadRecentlyRejected(
      cachedEntries.value.find(({ name }) => name === UPLOAD_LIMIT_ENTRY_NAME),
      options.nowMs,
    ),
    transferCount: 0,
    report: { received: 0, sent: 0, unsent: 0, hasMore: false },
  };
  // Reading every card's text is slow, so skip the transfer if the settled checksum still matches, every remote bundle
  // is known, and every local image is on the remote.
  const isSettled = validEntries.get(SETTLED_ENTRY_NAME)?.version === computeSettledChecksum(state, ownDeckRow.value);
  if (!isSettled || state.bundles.size < bundleFiles.length || hasLocalOnlyImages(state)) {
    const transferResult = await transferImages(state, bundleFiles, ownDeckRow.value);
    if (!transferResult.ok) return transferResult;
  }
  return ok({ report: state.report, bundles: [...state.bundles.values()] });
}

/**
 * Returns the cache entries that are still valid, by name. A thorough sync drops unreadable bundles so that they're
 * retried. It drops the special entries too, so it notices if the upload limit has been raised.
 */
function selectValidEntries(
  cachedEntries: readonly KnownFile[],
  bundleFiles: readonly RemoteFile[],
  isThorough: boolean,
  nowMs: number,
): ReadonlyMap<string, KnownFile> {
  const remoteVersions = new Map(bundleFiles.map(({ name, version }) => [name, version]));
  const isValid = (entry: KnownFile): boolean => {
    const { name, version, trouble } = entry;
    if (name === SETTLED_ENTRY_NAME) return !isThorough;
    if (name === UPLOAD_LIMIT_ENTRY_NAME) return !isThorough && isUploadLimitActive(entry, nowMs);
    return remoteVersions.get(name) === version && !(isThorough && trouble);
  };
  return new Map(cachedEntries.filter(isValid).map((entry) => [entry.name, entry]));
}

/**
 * Summarises what could make a download necessary: the list of the learner's own cards, and the remote images that this
 * device doesn't have.
 */
function computeSettledChecksum(state: ImageSyncState, ownDeckRow: unknown): string {
  const remoteOnlyIds = [...getRemoteImageIds(state)].filter((id) => !state.sizes.has(id));
  return computeChecksum(JSON.stringify([ownDeckRow, remoteOnlyIds.sort()]));
}

function hasLocalOnlyImages(state: ImageSyncState): boolean {
  const remoteIds = getRemoteImageIds(state);
  return [...state.sizes.keys()].some((id) => !remoteIds.has(id));
}

/** Downloads missing images, uploads unsent ones, and records whether the sync has settled. */
async function transferImages(
  state: ImageSyncState,
  bundleFiles: readonly RemoteFile[],
  ownDeckRow: unknown,
): SyncResultPromise<void> {
  const { log, knownBundles } = state.dependencies;
  const ownCardRows = await log.rows('ownCard');
  if (!ownCardRows.ok) return failed(toDeviceSyncError(ownCardRows.error));
  const liveCardImageIds = collectCardImageIds(ownCardRows.value.filter(hasWritingContent));
  // A deleted card can be restored on any device, so its images are uploaded too.
  const allCardImageIds = collectCardImageIds(ownCardRows.value);
  const listUnsentIds = (): readonly string[] => {
    const remoteIds = getRemoteImageIds(state);
    return [...allCardImageIds].filter((id) => state.sizes.has(id) && !remoteIds.has(id));
  };
  state.report.unsent = listUnsentIds().length;
  const downloadResult = await downloadImages(state, bundleFiles, liveCardImageIds);
  if (!downloadResult.ok) return downloadResult;
  const uploadResult = await uploadImages(state, listUnsentIds());
  if (!uploadResult.ok) return uploadResult;
  const tooLargeImages = uploadResult.value.filter(({ id }) => liveCardImageIds.has(id));
  if (tooLargeImages.length > 0) {
    // Only report images as too large once a second sync has been rejected. Until then, fail like any other error so
    // that sync is retried, unless `hasMore` already means that another sync follows.
    if (state.wasRecentlyRejected) state.report.tooLarge = tooLargeImages;
    else if (!state.report.hasMore) return failed({ kind: 'upload-too-large' });
  }

  const settledEntries = state.report.hasMore
    ? []
    : [{ name: SETTLED_ENTRY_NAME, version: computeSettledChecksum(state, ownDeckRow), ids: '' }];
  // Removals are applied first, so this either replaces the settled entry or just removes it.
  const saveResult = await knownBundles.update(settledEntries, [SETTLED_ENTRY_NAME]);
  return saveResult.ok ? saveResult : failed(toDeviceSyncError(saveResult.error));
}

/** Downloads each bundle that's unknown or has a missing image, until the sync reaches its bundle limit. */
async function downloadImages(
  state: ImageSyncState,
  bundleFiles: readonly RemoteFile[],
  neededIds: ReadonlySet<string>,
): SyncResultPromise<void> {
  const isMissing = (id: string): boolean => neededIds.has(id) && !state.sizes.has(id);
  for (const file of bundleFiles) {
    const knownBundle = state.bundles.get(file.name);
    if (knownBundle && !getKnownFileIds(knownBundle).some(isMissing)) continue;
    if (!tryStartTransfer(state)) break;
    const download = await downloadBundle(state, file, isMissing);
    if (!download.ok) return download;
  }
  return ok(undefined);
}

async function downloadBundle(
  state: ImageSyncState,
  file: RemoteFile,
  isMissing: (id: string) => boolean,
): SyncResultPromise<void> {
  const { remote, key, images } = state.dependencies;
  const { name } = file;
  if (file.bytes > MAX_SYNC_DOWNLOAD_BYTES) {
    return recordBundle(state, { name, version: file.version, ids: '', trouble: 'too-large' });
  }
  const download = await downloadAndUnseal(remote, file, (content) => unsealBundle(key, name, content));
  if (!download.ok) return download;
  const { unsealResult, version } = download.value;
  if (!unsealResult.ok) return recordBundle(state, { name, version, ids: '', trouble: unsealResult.error });
  const receivedImages = unsealResult.value.filter(({ id }) => isMissing(id));
  const addResult = await images.add(receivedImages);
  if (!addResult.ok) {
    return failed(
      addResult.error.kind === 'too-many-images' ? { kind: 'too-many-images' } : toDeviceSyncError(addResult.error),
    );
  }
  for (const { id, bytes } of receivedImages) state.sizes.set(id, bytes.length);
  state.report.received += receivedImages.length;
  return recordBundle(state, { name, version, ids: unsealResult.value.map(({ id }) => id).join(' ') });
}
