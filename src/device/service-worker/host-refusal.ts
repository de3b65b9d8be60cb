/** Decides when an update stops waiting for an optional file that it couldn't download. */
import { makeAbortable } from './downloads.ts';
import { getStateUrl, openStateCache } from './state-cache.ts';

/**
 * `refused` is the host's decision. `absent` may only mean that a deployment hasn't finished. `temporary` is anything
 * else, such as a dropped connection, a server error or a damaged file.
 */
export type DownloadFailure = 'refused' | 'absent' | 'temporary';

/** Request Timeout, Too Early and Too Many Requests all ask the client to try again. */
const RETRY_STATUSES = new Set([408, 425, 429]);
/** A file that this many installs have found absent counts as refused. */
const MAX_INSTALLS_WHILE_ABSENT = 3;

const absentFilesUrl = getStateUrl('absent-files');

/** Requests the file again without its hash, because a failed integrity check hides the response's status. */
export async function diagnoseFailure(url: string): Promise<DownloadFailure> {
  const response = await fetch(makeAbortable(new Request(url, { cache: 'no-store' }))).catch(() => null);
  if (response === null) return 'temporary';
  const { status, ok, headers, body } = response;
  body?.cancel().catch(() => {});
  // No optional file is a page, so HTML is the host's fallback for unknown URLs, or a filter's notice.
  if (status === 404 || (ok && headers.get('content-type')?.includes('html'))) return 'absent';
  return status >= 400 && status < 500 && !RETRY_STATUSES.has(status) ? 'refused' : 'temporary';
}

/**
 * Rejects until enough installs have found the same files absent. A file's URL changes with its content, so each new
 * version of it starts a new count.
 */
export async function requireLastingAbsence(urls: readonly string[]): Promise<void> {
  const stateCache = await openStateCache();
  const files = urls.join(' ');
  const previous = (await (await stateCache.match(absentFilesUrl))?.json()) as
    | { readonly files: string; readonly installs: number }
    | undefined;
  const installs = previous?.files === files ? previous.installs + 1 : 1;
  if (urls.length > 0 && installs < MAX_INSTALLS_WHILE_ABSENT) {
    await stateCache.put(absentFilesUrl, new Response(JSON.stringify({ files, installs })));
    throw new Error(`The host doesn't have ${files}`);
  }
  await stateCache.delete(absentFilesUrl);
}
