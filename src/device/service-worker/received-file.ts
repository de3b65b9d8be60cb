/**
 * Holds a file that was shared with the installed app until the page fetches it (see
 * `src/device/services/backup/received-file.ts`).
 */
import { getStateUrl, openStateCache } from './state-cache.ts';

declare const self: ServiceWorkerGlobalScope;

/** The web manifest's share target. The operating system POSTs the file here, and the page takes it with a DELETE. */
const receivedFileUrl = getStateUrl('received-file');

/** Returns the response to a request that stores or takes the shared file, or `undefined` for any other request. */
export function handleReceivedFileRequest(request: Request): Promise<Response> | undefined {
  if (request.url !== receivedFileUrl) return undefined;
  if (request.method === 'POST') return storeReceivedFile(request);
  if (request.method === 'DELETE') return takeReceivedFile();
  return undefined;
}

async function storeReceivedFile(request: Request): Promise<Response> {
  const file = (await request.formData()).get('file');
  if (file instanceof File) {
    const headers = { 'file-name': encodeURIComponent(file.name) };
    await (await openStateCache()).put(receivedFileUrl, new Response(file, { headers }));
  }
  // The settings screen sees `received=1` and takes the file.
  return Response.redirect(`${self.registration.scope}you/settings/?received=1#backup`, 303);
}

async function takeReceivedFile(): Promise<Response> {
  const stateCache = await openStateCache();
  const response = await stateCache.match(receivedFileUrl);
  await stateCache.delete(receivedFileUrl);
  return response ?? new Response(null, { status: 404 });
}
