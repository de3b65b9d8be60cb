import { failed, ok, type Result } from '#base/result.ts';
import { checkCourseBeforeJoining } from './course-marker.ts';
import { parseSyncFileName, partitionFilesByKey } from './file-names.ts';
import type { RemoteAccess } from './pairing.ts';
import { withRetries } from './retries.ts';
import { seal } from './sealing.ts';
import { toDeviceSyncError, type SyncError, type SyncDependencies } from './sync-types.ts';

export interface ConnectionTestResult {
  /** The access details with the server's corrections, such as a bucket's region, if the remote supports `locate`. */
  readonly correctedAccess: RemoteAccess | undefined;
}

/**
 * The test writes this instead of a log file. A new key isn't saved until the test has passed, and a log file would tie
 * the remote to that key even if the page is closed first.
 */
const TEST_FILE_NAME = 'connection.test';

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
  // This fails if only other keys use the remote.
  const keyCheck = partitionFilesByKey(remoteFiles.value, key.id);
  if (!keyCheck.ok) return keyCheck;
  const summary = await log.summary();
  if (!summary.ok) return failed(toDeviceSyncError(summary.error));
  const courseCheck = await checkCourseBeforeJoining(dependencies, summary.value.device, remoteFiles.value);
  if (!courseCheck.ok) return courseCheck;
  // A device that has a log file has written here before.
  if (keyCheck.value.ours.some(({ name }) => parseSyncFileName(name)?.device === summary.value.device)) return success;
  const replacedVersion = remoteFiles.value.find(({ name }) => name === TEST_FILE_NAME)?.version ?? null;
  // Sealing adds a random nonce, so the content always differs from the version that it replaces.
  const writeResult = await remote.write(TEST_FILE_NAME, await seal(key, TEST_FILE_NAME, ''), replacedVersion);
  return writeResult.ok ? success : writeResult;
}
