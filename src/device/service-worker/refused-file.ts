/**
 * Remembers which file has made an install fail. Some hosts change files on the way, so that every install fails, and
 * the page can then say which file it was (`src/device/services/updates/refused-file.ts`).
 */
import { makeAbortable } from './downloads.ts';
import { getNoteUrl, openNotesCache } from './notes.ts';
import { requireThisVersion } from './page-version.ts';

const address = getNoteUrl('refused-file');

interface RefusedFile {
  readonly url: string;
  /** How many installs have failed in a row. */
  readonly failures: number;
}

/**
 * Remembers the file of a failed request if it can be downloaded but fails its check. Otherwise, only the network has
 * failed.
 */
export async function recordRefusedFile(request: Request): Promise<void> {
  const { url } = request;
  if (!(await isOk(fetch(makeAbortable(new Request(url, { cache: 'reload' })))))) return;
  if (await isOk(fetch(makeAbortable(request)).then((response) => requireThisVersion(request, response)))) return;
  const notes = await openNotesCache();
  const earlier = (await (await notes.match(address))?.json()) as RefusedFile | undefined;
  const note: RefusedFile = { url, failures: (earlier?.failures ?? 0) + 1 };
  await notes.put(address, new Response(JSON.stringify(note)));
}

const isOk = (response: Promise<Response>): Promise<boolean> =>
  response.then(
    ({ ok }) => ok,
    () => false,
  );

export async function clearRefusedFile(): Promise<void> {
  await (await openNotesCache()).delete(address);
}
