import { href } from '#device/services/device/navigation-service.ts';

/**
 * The file that another app has shared with the installed app, if there is one. Only the first call returns it. After a
 * file was shared, the service worker sends the app to `/you/settings/?received=1#backup`.
 */
export async function fetchReceivedFile(): Promise<File | null> {
  try {
    // The service worker answers this request, so it does not reach a server.
    const response = await fetch(href('/received-file'), { method: 'DELETE' });
    if (!response.ok) return null;
    const name = decodeURIComponent(response.headers.get('file-name') ?? '');
    return new File([await response.blob()], name, { type: 'text/plain' });
  } catch {
    // Without a service worker, the request goes to the network, which has no such file.
    return null;
  }
}
