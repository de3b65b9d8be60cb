import { ok, type Result } from '#base/result.ts';
import type { Bytes } from '#device/storage/encoding/base64.ts';
import type { Remote, RemoteFile, RemoteResult } from './remote.ts';
import type { UnsealError } from './sealing.ts';

interface UnsealedFile<Value> {
  readonly version: string;
  readonly unsealResult: Result<Value, UnsealError>;
}

/**
 * Downloads and unseals (decrypts and decodes) a file. If it can't be unsealed, it's downloaded once more, because a
 * proxy may have truncated or replaced the first response, and later syncs normally skip a version that was unreadable.
 */
export async function downloadAndUnseal<Value>(
  remote: Remote,
  file: RemoteFile,
  unseal: (content: Bytes) => Promise<Result<Value, UnsealError>>,
): Promise<RemoteResult<UnsealedFile<Value>>> {
  const downloadOnce = async (): Promise<RemoteResult<UnsealedFile<Value>>> => {
    const download = await remote.read(file);
    return download.ok
      ? ok({ version: download.value.version, unsealResult: await unseal(download.value.content) })
      : download;
  };
  const firstAttempt = await downloadOnce();
  return firstAttempt.ok && !firstAttempt.value.unsealResult.ok ? downloadOnce() : firstAttempt;
}
