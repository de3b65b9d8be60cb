import { ok, type Result } from '#base/result.ts';
import type { Bytes } from './base64.ts';
import type { Remote, RemoteFile, RemoteResult } from './remote.ts';
import type { UnsealError } from './sealing.ts';

interface OpenedFile<Value> {
  readonly version: string;
  readonly opened: Result<Value, UnsealError>;
}

/**
 * Downloads a file and opens it. An unreadable version is not downloaded again by later syncs, so we ask a second time
 * before we believe it, because a proxy may have cut the first answer short or replaced it.
 */
export async function downloadAndUnseal<Value>(
  remote: Remote,
  file: RemoteFile,
  open: (content: Bytes) => Promise<Result<Value, UnsealError>>,
): Promise<RemoteResult<OpenedFile<Value>>> {
  const readOnce = async (): Promise<RemoteResult<OpenedFile<Value>>> => {
    const read = await remote.read(file);
    return read.ok ? ok({ version: read.value.version, opened: await open(read.value.content) }) : read;
  };
  const first = await readOnce();
  return first.ok && !first.value.opened.ok ? readOnce() : first;
}
