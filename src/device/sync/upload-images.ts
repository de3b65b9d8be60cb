/** Packs images into bundles that the storage accepts. Its limit is not known, so we learn it from what it refuses. */
import { failed, ok, type Result } from '#base/result.ts';
import type { CardImage } from '#device/storage/image-file.ts';
import type { Bytes } from './base64.ts';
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
import { UPLOAD_LIMIT_NOTE } from './upload-limit.ts';

type Outcome<Value> = Promise<Result<Value, SyncError>>;

/** A bundle as it is going to be. */
interface Draft {
  readonly replaced: KnownFile | undefined;
  readonly ids: readonly string[];
  /** How many of its images are new to the storage. */
  readonly added: number;
  readonly bytes: number;
}

/** The rest of the files that a device lists is kept free for the log. */
const MOST_BUNDLES = 0.7 * MAX_REMOTE_FILES;

/** Resolves with the images that the storage refuses even in a bundle of their own. */
export async function uploadImages(
  state: ImageSyncState,
  unsent: readonly string[],
): Outcome<readonly TooLargeImage[]> {
  const { remote, network, knownBundles } = state.dependencies;
  // The small images go first, so that they do not wait behind a large one that stalls.
  let waiting = unsent
    .map((id) => ({ id, bytes: state.sizes.get(id) ?? 0 }))
    .sort((one, other) => one.bytes - other.bytes);
  const isTooLarge = ({ bytes }: TooLargeImage): boolean => estimateBundleBytes([bytes]) >= state.refusedBytes;
  state.report.unsent = waiting.length;
  for (let isFirst = true; !waiting.every(isTooLarge) && tryStartTransfer(state); isFirst = false) {
    // A repository may have been made public since sync was set up.
    const checked = isFirst ? await remote.check?.() : undefined;
    if (checked?.ok === false) return checked;
    if (state.report.sent > 0 && remote.bundleLimits) await network.wait(remote.bundleLimits.gapMs);
    const draft = nextDraft(state, waiting);
    const sent = await uploadBundle(state, draft);
    if (sent.ok) {
      waiting = waiting.slice(draft.added);
      state.report.sent += draft.added;
      state.report.unsent = waiting.length;
      continue;
    }
    if (sent.error.kind !== 'upload-too-large') return sent;
    state.refusedBytes = draft.bytes;
    const refusal = { at: state.nowMs, isRepeated: state.wasRefused };
    const noted = await knownBundles.change([{ name: UPLOAD_LIMIT_NOTE, version: `${draft.bytes}`, ids: '', refusal }]);
    if (!noted.ok) return failed(toDeviceSyncError(noted.error));
  }
  return ok(waiting.filter(isTooLarge));
}

/** Takes at least the first waiting image. It replaces a damaged bundle, or else adds to a small one of this device. */
function nextDraft(state: ImageSyncState, waiting: readonly TooLargeImage[]): Draft {
  const { sizes, dependencies, refusedBytes } = state;
  const mostBytes = Math.min(dependencies.remote.bundleLimits?.bytes ?? MAX_SYNC_DOWNLOAD_BYTES, refusedBytes / 2);
  // An image that was removed from this device cannot be written again, so its bundle counts as full.
  const bytesOf = (ids: readonly string[]): number => estimateBundleBytes(ids.map((id) => sizes.get(id) ?? Infinity));
  const firstId = waiting.slice(0, 1).map(({ id }) => id);
  const hasRoom = (bundle: KnownFile): boolean =>
    bytesOf(getKnownFileIds(bundle)) < MAX_APPENDABLE_BUNDLE_BYTES &&
    bytesOf([...getKnownFileIds(bundle), ...firstId]) <= mostBytes;
  const bundles = [...state.bundles.values()];
  const replaced =
    bundles.find(({ trouble }) => trouble === 'damaged') ??
    bundles.find((bundle) => bundle.isWrittenHere && hasRoom(bundle));

  const ids = replaced ? [...getKnownFileIds(replaced)] : [];
  let added = 0;
  let bytes = bytesOf(ids);
  for (const image of waiting) {
    const grownBytes = bytes + estimateBundleBytes([image.bytes]) - estimateBundleBytes([]);
    if (added > 0 && grownBytes > mostBytes) break;
    ids.push(image.id);
    added++;
    bytes = grownBytes;
  }
  return { replaced, ids, added, bytes };
}

async function uploadBundle(state: ImageSyncState, { ids, replaced }: Draft): Outcome<void> {
  const { images, key, remote } = state.dependencies;
  if (!replaced && state.bundles.size >= MOST_BUNDLES) return failed({ kind: 'storage-full' });
  const found: CardImage[] = [];
  for (const id of ids) {
    const image = await images.get(id);
    if (!image.ok) return failed(toDeviceSyncError(image.error));
    if (image.value) found.push(image.value);
  }
  const name = replaced?.name ?? newBundleName(key);
  const written = await writeBundle(remote, name, await sealBundle(key, name, found), replaced?.version ?? null);
  if (!written.ok) return written;
  const storedIds = found.map(({ id }) => id).join(' ');
  return recordBundle(state, { name, version: written.value, ids: storedIds, isWrittenHere: true });
}

/** We assume that no server refuses less than this for its size, because the files of the log are often that large. */
const ALWAYS_ACCEPTED_BYTES = 100_000;

/**
 * A proxy such as nginx refuses a large upload with an error page that has no CORS headers, so a browser hides its
 * status. We take that for a refusal if it happens twice, while the storage can be listed and the file stays as it was.
 */
async function writeBundle(
  remote: Remote,
  name: string,
  content: Bytes,
  replaced: string | null,
): Promise<RemoteResult<string | null>> {
  const mayHideRefusal = !remote.hasReadableRefusals && content.length > ALWAYS_ACCEPTED_BYTES;
  for (let tries = 0; tries < 2; tries++) {
    const written = await remote.write(name, content, replaced);
    if (written.ok || written.error.kind !== 'no-cors' || !mayHideRefusal) return written;
    const listed = await remote.list();
    if (!listed.ok) return listed;
    const version = listed.value.find((file) => file.name === name)?.version ?? null;
    if (version !== replaced) return written;
  }
  return failed({ kind: 'upload-too-large' });
}
