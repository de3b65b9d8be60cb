/** What one sync knows about images, which its downloads and its uploads both bring up to date. */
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
  readonly maxBundles: number;
  readonly onTransfer: (fraction: number, soFar: ImageSyncReport) => void;
  /** The bytes of each image on this device, by its id. */
  readonly sizes: Map<string, number>;
  /** The bundles of the storage that this device has read or written, by name. */
  readonly bundles: Map<string, KnownFile>;
  /** The size of the smallest bundle that the storage has refused as too large, or infinity. */
  refusedBytes: number;
  /** Whether a recent sync has had a bundle refused too. */
  readonly wasRefused: boolean;
  readonly nowMs: number;
  transfers: number;
  readonly report: { -readonly [Field in keyof ImageSyncReport]: ImageSyncReport[Field] };
}

export const getRemoteImageIds = ({ bundles }: ImageSyncState): ReadonlySet<string> =>
  new Set([...bundles.values()].flatMap(getKnownFileIds));

/** Returns false if this sync has transferred its share of bundles, so that the rest waits for the next one. */
export function tryStartTransfer(state: ImageSyncState): boolean {
  if (state.transfers >= state.maxBundles) {
    state.report.hasMore = true;
    return false;
  }
  state.onTransfer(state.transfers++ / state.maxBundles, { ...state.report, hasMore: true });
  return true;
}

export async function recordBundle(state: ImageSyncState, bundle: KnownFile): Promise<Result<void, SyncError>> {
  state.bundles.set(bundle.name, bundle);
  const noted = await state.dependencies.knownBundles.change([bundle]);
  return noted.ok ? noted : failed(toDeviceSyncError(noted.error));
}
