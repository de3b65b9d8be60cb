/**
 * The state of one image sync, which both its downloads and its uploads update. Images are transferred in bundles,
 * which are encrypted files that hold one or more images.
 */
import { failed, type Result } from '#base/result.ts';
import {
  getKnownFileIds,
  type ImageSyncReport,
  type KnownFile,
  toDeviceSyncError,
  type SyncError,
  type SyncDependencies,
} from './sync-types.ts';

export interface ImageSyncState {
  readonly dependencies: SyncDependencies;
  /** The maximum number of bundles that this sync may transfer, counting both directions. */
  readonly maxBundles: number;
  readonly onTransfer: (fraction: number, reportSoFar: ImageSyncReport) => void;
  /** The size in bytes of each image on this device, by ID. */
  readonly sizes: Map<string, number>;
  /** The remote bundles that this device has read or written, by name. */
  readonly bundles: Map<string, KnownFile>;
  /** The size of the smallest bundle that the remote has rejected as too large, or infinity if there's none. */
  minRejectedBundleBytes: number;
  /** True if a recent sync also had a bundle rejected as too large. */
  readonly wasRecentlyRejected: boolean;
  readonly nowMs: number;
  /** The number of bundle transfers that this sync has started. */
  transferCount: number;
  readonly report: { -readonly [Field in keyof ImageSyncReport]: ImageSyncReport[Field] };
}

export const getRemoteImageIds = ({ bundles }: ImageSyncState): ReadonlySet<string> =>
  new Set([...bundles.values()].flatMap(getKnownFileIds));

/**
 * Counts a transfer and reports progress. Returns false if this sync has reached `maxBundles`, in which case the
 * remaining bundles wait for the next sync.
 */
export function tryStartTransfer(state: ImageSyncState): boolean {
  if (state.transferCount >= state.maxBundles) {
    state.report.hasMore = true;
    return false;
  }
  state.onTransfer(state.transferCount++ / state.maxBundles, { ...state.report, hasMore: true });
  return true;
}

/** Records a bundle both in this sync's state and in the persistent cache. */
export async function recordBundle(state: ImageSyncState, bundle: KnownFile): Promise<Result<void, SyncError>> {
  state.bundles.set(bundle.name, bundle);
  const saveResult = await state.dependencies.knownBundles.update([bundle]);
  return saveResult.ok ? saveResult : failed(toDeviceSyncError(saveResult.error));
}
