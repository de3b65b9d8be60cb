import { failed, ok, type Result } from '#base/result.ts';
import { checkCourseBeforeJoining } from './course-marker.ts';
import { formatSyncFileName, partitionFilesByKey } from './file-names.ts';
import type { RemoteAccess } from './pairing.ts';
import { withRetries } from './retries.ts';
import { seal } from './sealing.ts';
import { toDeviceSyncError, type SyncError, type SyncDependencies } from './sync-types.ts';

export interface ConnectionTestResult {
  /** The access details with the server's corrections, such as a bucket's region, if the remote supports `locate`. */
  readonly correctedAccess: RemoteAccess | undefined;
}

/** Before sync is turned on, checks that this device can list the remote, has the right key and course, and can write to it. */
export const testConnection = (dependencies: SyncDependencies): Promise<Result<ConnectionTestResult, SyncError>> =>
  withRetries(dependencies.network, () => testOnce(dependencies), shouldRetryOnce);

/**
 * Allows one retry for errors that `withRetries` wouldn't otherwise retry, unless the server can't be reached or has
 * rate-limited us. The remote may already work for other devices, so a single rejection doesn't prove that the access
 * details are wrong.
 */
const shouldRetryOnce = ({ kind }: SyncError): boolean => !['offline', 'unreachable', 'rate-limit'].includes(kind);

async function testOnce(dependencies: SyncDependencies): Promise<Result<ConnectionTestResult, SyncError>> {
  const { log, remote, key } = dependencies;
  const locateResult = await remote.locate?.();
  if (locateResult?.ok === false) return locateResult;
  const success = ok({ correctedAccess: locateResult?.value });
  // Look for problems that listing and writing wouldn't reveal, such as a public repository.
  const checkResult = await remote.check?.();
  if (checkResult?.ok === false) return checkResult;
  const remoteFiles = await remote.list();
  if (!remoteFiles.ok) return remoteFiles;
  // This fails if there are log files and they all belong to other keys.
  const keyCheck = partitionFilesByKey(remoteFiles.value, key.id);
  if (!keyCheck.ok) return keyCheck;
  const summary = await log.summary();
  if (!summary.ok) return failed(toDeviceSyncError(summary.error));
  const courseCheck = await checkCourseBeforeJoining(dependencies, summary.value.device, remoteFiles.value);
  if (!courseCheck.ok) return courseCheck;
  // Test writing by creating the device's first file, with no events. If it exists, the device has connected before, so
  // leave it alone.
  const name = formatSyncFileName({ keyId: key.id, device: summary.value.device, number: 1 });
  if (remoteFiles.value.some((file) => file.name === name)) return success;
  // `null` means that this creates a file instead of replacing a version of one.
  const writeResult = await remote.write(name, await seal(key, name, ''), null);
  return writeResult.ok ? success : writeResult;
}
