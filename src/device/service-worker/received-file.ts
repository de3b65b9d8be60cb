/** A file that was shared with the installed app waits here until the page takes it (`src/device/services/backup/received-file.ts`). */
import { getNoteUrl, openNotesCache } from './notes.ts';

declare const self: ServiceWorkerGlobalScope;

/** The system posts the file to this address, as the web manifest says. The page takes it with DELETE. */
const address = getNoteUrl('received-file');

/** The answer to a request about a received file, or `undefined` if it is about something else. */
export function handleReceivedFileRequest(request: Request): Promise<Response> | undefined {
  if (request.url !== address) return undefined;
  if (request.method === 'POST') return receive(request);
  if (request.method === 'DELETE') return handOver();
  return undefined;
}

async function receive(request: Request): Promise<Response> {
  const file = (await request.formData()).get('file');
  if (file instanceof File) {
    const headers = { 'file-name': encodeURIComponent(file.name) };
    await (await openNotesCache()).put(address, new Response(file, { headers }));
  }
  return Response.redirect(`${self.registration.scope}you/settings/?received=1#backup`, 303);
}

async function handOver(): Promise<Response> {
  const notes = await openNotesCache();
  const received = await notes.match(address);
  await notes.delete(address);
  return received ?? new Response(null, { status: 404 });
}
