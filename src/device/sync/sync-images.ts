/**
 * Syncs the images of own cards, after the log. A device downloads those that its cards name and that it lacks, and uploads
 * those that its cards name and that no bundle holds. As with the log, that also repairs whatever was lost or damaged.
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
import { isUploadLimitActive, UPLOAD_LIMIT_NOTE, wasUploadRecentlyRejected } from './upload-limit.ts';

interface ImageOptions {
  readonly isThorough: boolean;
  readonly nowMs: number;
  /** How many bundles may be transferred. The report says whether more are waiting. */
  readonly maxBundles: number;
  /** Called before each transfer, with what has been done so far. */
  readonly onTransfer: ImageSyncState['onTransfer'];
}

type Outcome<Value> = Promise<Result<Value, SyncError>>;

/** Among the known bundles, this note holds a checksum of the last state in which nothing was left to download. */
const SETTLED_NOTE = 'settled';

export async function syncImages(
  parts: SyncDependencies,
  listed: readonly RemoteFile[],
  { isThorough, ...options }: ImageOptions,
): Outcome<{ readonly report: ImageSyncReport; readonly bundles: readonly KnownFile[] } | null> {
  const { log, images, knownBundles, key, address } = parts;
  const files = listed.filter(({ name }) => isBundleForKey(key, name));
  const sizes = await images.sizes();
  if (!sizes.ok) return failed(toDeviceSyncError(sizes.error));
  if (files.length === 0 && sizes.value.size === 0) return ok(null);
  const [remembered, deck] = await Promise.all([knownBundles.load(`${address} ${key.id}`), log.row('ownDeck', 'all')]);
  if (!remembered.ok) return failed(toDeviceSyncError(remembered.error));
  if (!deck.ok) return failed(toDeviceSyncError(deck.error));
  const current = stillValid(remembered.value, files, isThorough, options.nowMs);
  const outdated = remembered.value.filter(({ name }) => !current.has(name)).map(({ name }) => name);
  const forgotten = await knownBundles.change([], outdated);
  if (!forgotten.ok) return failed(toDeviceSyncError(forgotten.error));

  const state: ImageSyncState = {
    ...options,
    dependencies: parts,
    sizes: new Map(sizes.value),
    bundles: new Map([...current].filter(([name]) => isBundleForKey(key, name))),
    refusedBytes: Number(current.get(UPLOAD_LIMIT_NOTE)?.version ?? Number.POSITIVE_INFINITY),
    wasRefused: wasUploadRecentlyRejected(
      remembered.value.find(({ name }) => name === UPLOAD_LIMIT_NOTE),
      options.nowMs,
    ),
    transfers: 0,
    report: { received: 0, sent: 0, unsent: 0, hasMore: false },
  };
  // Reading the texts of all cards takes a while, so the usual sync finds out without them that there is nothing to do.
  const isSettled = current.get(SETTLED_NOTE)?.version === stateOf(state, deck.value);
  if (!isSettled || state.bundles.size < files.length || hasUnstoredImages(state)) {
    const transferred = await transfer(state, files, deck.value);
    if (!transferred.ok) return transferred;
  }
  return ok({ report: state.report, bundles: [...state.bundles.values()] });
}

/** A thorough sync reads troubled bundles again and drops the notes, so it also notices a limit that has been raised. */
function stillValid(
  remembered: readonly KnownFile[],
  files: readonly RemoteFile[],
  isThorough: boolean,
  nowMs: number,
): ReadonlyMap<string, KnownFile> {
  const versions = new Map(files.map(({ name, version }) => [name, version]));
  const isValid = (bundle: KnownFile): boolean => {
    const { name, version, trouble } = bundle;
    if (name === SETTLED_NOTE) return !isThorough;
    if (name === UPLOAD_LIMIT_NOTE) return !isThorough && isUploadLimitActive(bundle, nowMs);
    return versions.get(name) === version && !(isThorough && trouble);
  };
  return new Map(remembered.filter(isValid).map((bundle) => [bundle.name, bundle]));
}

function stateOf(state: ImageSyncState, deck: unknown): string {
  const onlyInStorage = [...getRemoteImageIds(state)].filter((id) => !state.sizes.has(id));
  return computeChecksum(JSON.stringify([deck, onlyInStorage.sort()]));
}

function hasUnstoredImages(state: ImageSyncState): boolean {
  const stored = getRemoteImageIds(state);
  return [...state.sizes.keys()].some((id) => !stored.has(id));
}

async function transfer(state: ImageSyncState, files: readonly RemoteFile[], deck: unknown): Outcome<void> {
  const { log, knownBundles } = state.dependencies;
  const rows = await log.rows('ownCard');
  if (!rows.ok) return failed(toDeviceSyncError(rows.error));
  const shown = collectCardImageIds(rows.value.filter(hasWritingContent));
  // A deleted card can be restored on any device, so its images are sent too.
  const named = collectCardImageIds(rows.value);
  const unsent = (): readonly string[] => {
    const stored = getRemoteImageIds(state);
    return [...named].filter((id) => state.sizes.has(id) && !stored.has(id));
  };
  state.report.unsent = unsent().length;
  const downloaded = await downloadImages(state, files, shown);
  if (!downloaded.ok) return downloaded;
  const uploaded = await uploadImages(state, unsent());
  if (!uploaded.ok) return uploaded;
  const tooLarge = uploaded.value.filter(({ id }) => shown.has(id));
  if (tooLarge.length > 0) {
    // The first refusal fails the sync like any other, so that a later one tries again before a picture is blamed.
    if (state.wasRefused) state.report.tooLarge = tooLarge;
    else if (!state.report.hasMore) return failed({ kind: 'upload-too-large' });
  }

  const settled = state.report.hasMore ? [] : [{ name: SETTLED_NOTE, version: stateOf(state, deck), ids: '' }];
  const noted = await knownBundles.change(settled, [SETTLED_NOTE]);
  return noted.ok ? noted : failed(toDeviceSyncError(noted.error));
}

async function downloadImages(
  state: ImageSyncState,
  files: readonly RemoteFile[],
  wanted: ReadonlySet<string>,
): Outcome<void> {
  const isLacking = (id: string): boolean => wanted.has(id) && !state.sizes.has(id);
  for (const file of files) {
    const known = state.bundles.get(file.name);
    if (known && !getKnownFileIds(known).some(isLacking)) continue;
    if (!tryStartTransfer(state)) break;
    const read = await downloadBundle(state, file, isLacking);
    if (!read.ok) return read;
  }
  return ok(undefined);
}

async function downloadBundle(
  state: ImageSyncState,
  file: RemoteFile,
  isLacking: (id: string) => boolean,
): Outcome<void> {
  const { remote, key, images } = state.dependencies;
  const { name } = file;
  if (file.bytes > MAX_SYNC_DOWNLOAD_BYTES) {
    return recordBundle(state, { name, version: file.version, ids: '', trouble: 'too-large' });
  }
  const read = await downloadAndUnseal(remote, file, (content) => unsealBundle(key, name, content));
  if (!read.ok) return read;
  const { opened, version } = read.value;
  if (!opened.ok) return recordBundle(state, { name, version, ids: '', trouble: opened.error });
  const received = opened.value.filter(({ id }) => isLacking(id));
  const added = await images.add(received);
  if (!added.ok) {
    return failed(
      added.error.kind === 'too-many-images' ? { kind: 'too-many-images' } : toDeviceSyncError(added.error),
    );
  }
  for (const { id, bytes } of received) state.sizes.set(id, bytes.length);
  state.report.received += received.length;
  return recordBundle(state, { name, version, ids: opened.value.map(({ id }) => id).join(' ') });
}
