/**
 * Remembers which file has made an install fail. Some hosts change files on the way, so that every install fails, and
 * the page can then say which file it was (`src/services/updates/refused-file.ts`).
 */
import { noteAddress, openNotes } from './notes.ts';

const address = noteAddress('refused-file');

interface RefusedFile {
  readonly url: string;
  /** How many installs have failed in a row. */
  readonly failures: number;
}

/**
 * Remembers the file of a failed request if it can be downloaded without its hash, but not with it. Otherwise, only the
 * network has failed.
 */
export async function noteRefusedFile(request: Request): Promise<void> {
  const { url } = request;
  if (!(await isAnswered(new Request(url, { cache: 'reload' }))) || (await isAnswered(request))) return;
  const notes = await openNotes();
  const earlier = (await (await notes.match(address))?.json()) as RefusedFile | undefined;
  const note: RefusedFile = { url, failures: (earlier?.failures ?? 0) + 1 };
  await notes.put(address, new Response(JSON.stringify(note)));
}

const isAnswered = (request: Request): Promise<boolean> =>
  fetch(request).then(
    ({ ok }) => ok,
    () => false,
  );

export async function forgetRefusedFile(): Promise<void> {
  await (await openNotes()).delete(address);
}
