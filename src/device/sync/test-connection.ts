import { failed, ok, type Result } from '#base/result.ts';
import { formatSyncFileName, partitionFilesByKey } from './file-names.ts';
import type { RemoteAccess } from './pairing.ts';
import { withRetries } from './retries.ts';
import { seal } from './sealing.ts';
import { toDeviceSyncError, type SyncError, type SyncDependencies } from './sync-types.ts';

export interface ConnectionTestResult {
  /** The access as the server has corrected it, if it can do that. */
  readonly located: RemoteAccess | undefined;
}

/** Finds out, before sync is switched on, whether this device can list the storage, has its key, and may write to it. */
export const testConnection = (parts: SyncDependencies): Promise<Result<ConnectionTestResult, SyncError>> =>
  withRetries(parts.network, () => testOnce(parts), isDoubted);

/**
 * A device may join a storage that works for others, so one refusal must not condemn its code. Only a server that is
 * silent or asks for a pause is not asked a second time.
 */
const isDoubted = ({ kind }: SyncError): boolean => !['offline', 'unreachable', 'rate-limit'].includes(kind);

async function testOnce({ log, remote, key }: SyncDependencies): Promise<Result<ConnectionTestResult, SyncError>> {
  const located = await remote.locate?.();
  if (located?.ok === false) return located;
  const tested = ok({ located: located?.value });
  const checked = await remote.check?.();
  if (checked?.ok === false) return checked;
  const listed = await remote.list();
  if (!listed.ok) return listed;
  const files = partitionFilesByKey(listed.value, key.id);
  if (!files.ok) return files;
  const summary = await log.summary();
  if (!summary.ok) return failed(toDeviceSyncError(summary.error));
  // The device's first file begins empty. If it exists, the device has been here before, and it is left as it is.
  const name = formatSyncFileName({ keyId: key.id, device: summary.value.device, number: 1 });
  if (listed.value.some((file) => file.name === name)) return tested;
  const written = await remote.write(name, await seal(key, name, ''), null);
  return written.ok ? tested : written;
}
