/**
 * Packs images into bundles and uploads them. The remote's size limit is unknown, so we learn it from rejected uploads.
 */
import { failed, ok, type Result } from '#base/result.ts';
import type { CardImage } from '#device/storage/images/image-file.ts';
import type { Bytes } from '#device/storage/encoding/base64.ts';
import { estimateBundleBytes, newBundleName, sealBundle } from './bundles.ts';
import { tryStartTransfer, type ImageSyncState, recordBundle } from './image-sync-state.ts';
import { MAX_SYNC_DOWNLOAD_BYTES, MAX_REMOTE_FILES, MAX_APPENDABLE_BUNDLE_BYTES } from './sync-limits.ts';
import type { Remote, RemoteResult } from './remote.ts';
import {
  getKnownFileIds,
  type KnownFile,
  toDeviceSyncError,
  type SyncError,
  type TooLargeImage,
} from './sync-types.ts';
import { UPLOAD_LIMIT_ENTRY_NAME } from './upload-limit.ts';

type SyncResultPromise<Value> = Promise<Result<Value, SyncError>>;

/** A bundle that's about to be uploaded. */
interface BundleDraft {
  /** The existing bundle that this one overwrites, if any. */
  readonly replacedBundle: KnownFile | undefined;
  readonly ids: readonly string[];
  /** The number of its images that aren't on the remote yet. */
  readonly addedCount: number;
  readonly bytes: number;
}

/** Bundles may use 70% of the file limit. The rest is reserved for the log. */
const MAX_REMOTE_BUNDLES = 0.7 * MAX_REMOTE_FILES;

/**
 * Uploads bundles until every image is sent or too large, or the sync reaches its bundle limit. Resolves with the
 * images that are too large for the remote even in a bundle of their own.
 */
export async function uploadImages(
  state: ImageSyncState,
  unsentIds: readonly string[],
): SyncResultPromise<readonly TooLargeImage[]> {
  const { remote, network, knownBundles } = state.dependencies;
  // Upload small images first, so that they aren't stuck behind a large one that stalls.
  let pendingImages = unsentIds
    .map((id) => ({ id, bytes: state.sizes.get(id) ?? 0 }))
    .sort((a, b) => a.bytes - b.bytes);
  const isTooLarge = ({ bytes }: TooLargeImage): boolean =>
    estimateBundleBytes([bytes]) >= state.minRejectedBundleBytes;
  state.report.unsent = pendingImages.length;
  for (let isFirstUpload = true; !pendingImages.every(isTooLarge) && tryStartTransfer(state); isFirstUpload = false) {
    // A repository may have been made public since sync was set up.
    const checkResult = isFirstUpload ? await remote.check?.() : undefined;
    if (checkResult?.ok === false) return checkResult;
    if (state.report.sent > 0 && remote.bundleLimits) await network.wait(remote.bundleLimits.gapMs);
    const draft = planNextBundle(state, pendingImages);
    const uploadResult = await uploadBundle(state, draft);
    if (uploadResult.ok) {
      pendingImages = pendingImages.slice(draft.addedCount);
      state.report.sent += draft.addedCount;
      state.report.unsent = pendingImages.length;
      continue;
    }
    if (uploadResult.error.kind !== 'upload-too-large') return uploadResult;
    // Remember the rejected size, so that the next bundle is smaller.
    state.minRejectedBundleBytes = draft.bytes;
    const refusal = { at: state.nowMs, isRepeated: state.wasRecentlyRejected };
    const saveResult = await knownBundles.update([
      { name: UPLOAD_LIMIT_ENTRY_NAME, version: `${draft.bytes}`, ids: '', refusal },
    ]);
    if (!saveResult.ok) return failed(toDeviceSyncError(saveResult.error));
  }
  return ok(pendingImages.filter(isTooLarge));
}

/**
 * Plans a bundle with at least the first pending image. It overwrites a damaged bundle if there is one, or else adds to
 * a small bundle that this device wrote. Failing that, it's a new bundle.
 */
function planNextBundle(state: ImageSyncState, pendingImages: readonly TooLargeImage[]): BundleDraft {
  const { sizes, dependencies, minRejectedBundleBytes } = state;
  // After a rejection, aim for half the rejected size.
  const maxBytes = Math.min(
    dependencies.remote.bundleLimits?.bytes ?? MAX_SYNC_DOWNLOAD_BYTES,
    minRejectedBundleBytes / 2,
  );
  // An image that was removed from this device can't be written again, so its bundle counts as full.
  const estimateBytes = (ids: readonly string[]): number =>
    estimateBundleBytes(ids.map((id) => sizes.get(id) ?? Infinity));
  const firstPendingIds = pendingImages.slice(0, 1).map(({ id }) => id);
  const hasRoom = (bundle: KnownFile): boolean =>
    estimateBytes(getKnownFileIds(bundle)) < MAX_APPENDABLE_BUNDLE_BYTES &&
    estimateBytes([...getKnownFileIds(bundle), ...firstPendingIds]) <= maxBytes;
  const bundles = [...state.bundles.values()];
  const replacedBundle =
    bundles.find(({ trouble }) => trouble === 'damaged') ??
    bundles.find((bundle) => bundle.isWrittenHere && hasRoom(bundle));

  const ids = replacedBundle ? [...getKnownFileIds(replacedBundle)] : [];
  let addedCount = 0;
  let bytes = estimateBytes(ids);
  for (const image of pendingImages) {
    // Subtracting an empty bundle's size avoids counting the encryption overhead twice.
    const bytesWithImage = bytes + estimateBundleBytes([image.bytes]) - estimateBundleBytes([]);
    if (addedCount > 0 && bytesWithImage > maxBytes) break;
    ids.push(image.id);
    addedCount++;
    bytes = bytesWithImage;
  }
  return { replacedBundle, ids, addedCount, bytes };
}

async function uploadBundle(state: ImageSyncState, { ids, replacedBundle }: BundleDraft): SyncResultPromise<void> {
  const { images, key, remote } = state.dependencies;
  if (!replacedBundle && state.bundles.size >= MAX_REMOTE_BUNDLES) return failed({ kind: 'storage-full' });
  const bundleImages: CardImage[] = [];
  for (const id of ids) {
    const image = await images.get(id);
    if (!image.ok) return failed(toDeviceSyncError(image.error));
    if (image.value) bundleImages.push(image.value);
  }
  const name = replacedBundle?.name ?? newBundleName(key);
  const writeResult = await writeBundle(
    remote,
    name,
    await sealBundle(key, name, bundleImages),
    replacedBundle?.version ?? null,
  );
  if (!writeResult.ok) return writeResult;
  const storedIds = bundleImages.map(({ id }) => id).join(' ');
  return recordBundle(state, { name, version: writeResult.value, ids: storedIds, isWrittenHere: true });
}

/** We assume that no server rejects an upload this small because of its size, since log files are often this large. */
const ALWAYS_ACCEPTED_BYTES = 100_000;

/**
 * Writes a bundle, and detects a hidden size limit. A proxy such as nginx rejects a large upload with an error page
 * that has no CORS headers, so we only see `no-cors`. We treat that as `upload-too-large` if it happens twice, while
 * listing still works and the file is unchanged.
 */
async function writeBundle(
  remote: Remote,
  name: string,
  content: Bytes,
  replacedVersion: string | null,
): Promise<RemoteResult<string | null>> {
  const mayHideRejection = !remote.errorsHaveCorsHeaders && content.length > ALWAYS_ACCEPTED_BYTES;
  for (let attempt = 0; attempt < 2; attempt++) {
    const writeResult = await remote.write(name, content, replacedVersion);
    if (writeResult.ok || writeResult.error.kind !== 'no-cors' || !mayHideRejection) return writeResult;
    const remoteFiles = await remote.list();
    if (!remoteFiles.ok) return remoteFiles;
    const version = remoteFiles.value.find((file) => file.name === name)?.version ?? null;
    if (version !== replacedVersion) return writeResult;
  }
  return failed({ kind: 'upload-too-large' });
}
