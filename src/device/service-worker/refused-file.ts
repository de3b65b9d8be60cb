/**
 * Records which file made an install fail, so that the page can name it (see
 * `src/device/services/updates/refused-file.ts`). Some hosts modify files in transit, which makes every install fail.
 */
import { makeAbortable } from './downloads.ts';
import { getStateUrl, openStateCache } from './state-cache.ts';
import { requireThisVersion } from './page-version.ts';

const refusedFileUrl = getStateUrl('refused-file');

interface RefusedFile {
  readonly url: string;
  /** How many installs have failed in a row. */
  readonly failures: number;
}

/**
 * Records the file if it can be downloaded but fails its integrity or version check. Any other failure is blamed on the
 * network, and isn't recorded.
 */
export async function recordRefusedFile(request: Request): Promise<void> {
  const { url } = request;
  // Fetch the file without any checks first, and then with them. `request` carries the integrity hash.
  if (!(await isOk(fetch(makeAbortable(new Request(url, { cache: 'reload' })))))) return;
  if (await isOk(fetch(makeAbortable(request)).then((response) => requireThisVersion(request, response)))) return;
  const stateCache = await openStateCache();
  const previous = (await (await stateCache.match(refusedFileUrl))?.json()) as RefusedFile | undefined;
  const refusedFile: RefusedFile = { url, failures: (previous?.failures ?? 0) + 1 };
  await stateCache.put(refusedFileUrl, new Response(JSON.stringify(refusedFile)));
}

const isOk = (response: Promise<Response>): Promise<boolean> =>
  response.then(
    ({ ok }) => ok,
    () => false,
  );

export async function clearRefusedFile(): Promise<void> {
  await (await openStateCache()).delete(refusedFileUrl);
}
